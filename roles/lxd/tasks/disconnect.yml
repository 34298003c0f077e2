# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Disconnect LXD or Incus from OVN
  overlay.ovn.lxd_connection:
    restart: "{{ ovn_lxd_restart }}"
    force: "{{ ovn_lxd_force }}"
    state: absent
  any_errors_fatal: true
