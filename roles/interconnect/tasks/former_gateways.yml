# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The chassis role enables gateways. They are disabled here, after the peerings have stopped using them.
- name: Disable interconnection on chassis that are no longer gateways to other sites
  ansible.builtin.command:
    argv:
      - ovs-vsctl
      - --timeout=30
      - --db={{ [hostvars[item].ovn_ovs_connection | default('unix:/var/run/openvswitch/db.sock')] | flatten | join(',') }}
      - remove
      - Open_vSwitch
      - .
      - external_ids
      - ovn-is-interconn
  loop: >-
    {{ __interconnect_enabled if __interconnect_leaving
       else __interconnect_enabled | difference(__common_interconnect_gateways)
       if __interconnect_enabled | intersect(__common_interconnect_gateways) else [] }}
  when: item not in __common_hosts.lost and not __interconnect_is_manual
  changed_when: true
  run_once: true
  delegate_to: "{{ item }}"
  vars:
    __interconnect_is_manual: "{{ hostvars[item].ovn_chassis_settings.is_interconn is defined }}"
    __interconnect_enabled: >-
      {{ __common_system_ids | dict2items | selectattr('value', 'in', __interconnect_applied.enabled_gateways | default([]))
         | map(attribute='key') }}
