# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Verify that LXD or Incus can be disconnected from OVN
  overlay.ovn.lxd_connection:
    force: "{{ ovn_lxd_force }}"
    state: absent
  check_mode: true
  diff: false
  changed_when: false
  any_errors_fatal: true
