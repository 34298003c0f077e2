# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Compare the external interfaces and tunnels of the host with the inventory
  overlay.ovn.external_ports:
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    interfaces: "{{ __external_ports_here.interfaces }}"
    tunnels: "{{ __external_ports_here.tunnels }}"
  register: __external_ports_compared
  check_mode: true
  changed_when: false
  failed_when: false
  ignore_unreachable: true
