# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Unlike the OVN daemons, strongSwan does not reload changed files by itself.
- name: Load the changed certificates into the IPsec daemon
  overlay.ovn.ipsec_host:
    state: reloaded
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
  when: not ansible_check_mode
