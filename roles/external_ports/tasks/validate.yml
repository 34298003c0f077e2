# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Determine the external interfaces and tunnels of each host
  ansible.builtin.import_tasks: assign.yml

- name: Fail if an external interface is also the parent of an uplink
  ansible.builtin.fail:
    msg: >-
      {{ __external_ports_conflicts[0].label }}.name: {{ __external_ports_conflicts[0].name }} is the parent of an uplink on this host.
      Use another interface, or a VLAN (options parent and vlan). Nothing was changed.
  when: __external_ports_conflicts | length > 0

- name: Validate the external interfaces and tunnels of the host
  overlay.ovn.external_ports:
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    interfaces: "{{ __external_ports_here.interfaces }}"
    tunnels: "{{ __external_ports_here.tunnels }}"
  check_mode: true
  diff: false
  changed_when: false
  when: (__external_ports_here.interfaces + __external_ports_here.tunnels) | length > 0
