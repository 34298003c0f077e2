# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The hosts are not needed, and need not be in the inventory.
- name: List the chassis in the OVN databases
  overlay.ovn.chassis_membership_info:
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
  register: __network_known
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Verify that each host in ovn_hosts is a known chassis
  ansible.builtin.assert:
    that: item in __common_hosts.chassis or item in __network_known.chassis | map(attribute='name')
    fail_msg: >-
      Chassis {{ item }} was not found in the inventory or in the OVN databases. Check the name; it may have been removed already.
      Nothing was changed.
    quiet: true
  loop: "{{ __common_hosts.named }}"

- name: Verify that ovn_system_id matches the registered chassis name
  ansible.builtin.assert:
    that: __network_called in __network_names or item not in __network_names
    fail_msg: >-
      ovn_system_id of {{ item }} is {{ __network_called }}, but the chassis is registered as {{ item }}. Unset ovn_system_id, or set it
      to the registered name, until the host is decommissioned. Nothing was changed.
    quiet: true
  loop: "{{ __common_hosts.named }}"
  vars:
    __network_names: "{{ __network_known.chassis | map(attribute='name') }}"
    __network_called: "{{ (hostvars[item] | default({})).ovn_system_id | default(item) | string }}"

# Whoever stays in groups of others cannot be removed, and is told so before anything else of it is taken away.
- name: Permanently remove the chassis from all HA chassis groups and wait for gateway failover
  overlay.ovn.chassis_membership:
    name: "{{ item }}"
    state: absent
    ha_chassis_groups: "{{ ovn_evacuate_ha_chassis_groups | default(omit) }}"
    router_ports: "{{ ovn_evacuate_router_ports | default(omit) }}"
    force: "{{ __network_force }}"
    wait: true
    wait_timeout: "{{ ovn_wait_timeout | default(omit) }}"
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
  loop: "{{ __network_chosen }}"
  check_mode: "{{ __network_dry }}"
  diff: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Read which HA chassis groups still contain the chassis
  overlay.ovn.chassis_membership_info:
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
  register: __network_rest
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Fail if the chassis is still a gateway for externally managed routers
  ansible.builtin.assert:
    that: item.member_of | length == 0
    fail_msg: >-
      Chassis {{ item.name }} is still a gateway in {{ item.member_of | join(', ') }}, which this collection did not create. Remove the
      chassis from these objects yourself, or list the HA chassis groups in ovn_evacuate_ha_chassis_groups and the router ports in
      ovn_evacuate_router_ports. Then run the playbook again. The chassis was removed from its other HA chassis groups; nothing else was
      changed.
    quiet: true
  loop: "{{ __network_rest.chassis | default([]) | selectattr('name', 'in', __network_chosen) }}"
  loop_control:
    label: "{{ item.name }}"
  when: not __network_dry
