# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Determine the external interfaces and tunnels of each host
  ansible.builtin.import_tasks: assign.yml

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
  when: __external_ports_all.ports | length > 0
