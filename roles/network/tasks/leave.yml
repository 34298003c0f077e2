# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The hosts are not needed, and need not be in the inventory.
- name: Look which chassis there are
  overlay.ovn.chassis_membership_info:
    nb_connection: "{{ __common_northbound }}"
    sb_connection: "{{ __common_southbound }}"
  register: __network_known
  delegate_to: "{{ __common_northbound_host }}"
  environment: "{{ __common_credentials }}"

- name: Refuse a name that nobody knows
  ansible.builtin.assert:
    that: item in __common_chassis_hosts or item in __network_known.chassis | map(attribute='name')
    fail_msg: >-
      No chassis is called {{ item }}, neither in the inventory nor in the databases. It is gone already, or its name is another.
      Nothing was changed.
    quiet: true
  loop: "{{ __common_asked }}"

- name: Refuse to take a host for a chassis that it is not yet
  ansible.builtin.assert:
    that: __network_called in __network_names or item not in __network_names
    fail_msg: >-
      There is no chassis {{ __network_called }}, as ovn_system_id of {{ item }} says, but one called {{ item }}. Leave ovn_system_id
      out, or set it to what the host is called by now, until it is decommissioned. Nothing was changed.
    quiet: true
  loop: "{{ __common_asked }}"
  vars:
    __network_names: "{{ __network_known.chassis | map(attribute='name') }}"
    __network_called: "{{ (hostvars[item] | default({})).ovn_system_id | default(item) | string }}"

# Whoever stays in groups of others cannot be removed, and is told so before anything else of it is taken away.
- name: Take the chassis out of all gateway groups for good, and wait until the gateways have moved
  overlay.ovn.chassis_membership:
    name: "{{ item }}"
    state: absent
    ha_chassis_groups: "{{ ovn_evacuate_ha_chassis_groups | default(omit) }}"
    router_ports: "{{ ovn_evacuate_router_ports | default(omit) }}"
    force: "{{ ovn_evacuate_force | default(false) }}"
    wait: true
    wait_timeout: "{{ ovn_wait_timeout | default(omit) }}"
    nb_connection: "{{ __common_northbound }}"
    sb_connection: "{{ __common_southbound }}"
  loop: "{{ __network_chosen }}"
  check_mode: "{{ __network_dry }}"
  diff: true
  delegate_to: "{{ __common_northbound_host }}"
  environment: "{{ __common_credentials }}"

- name: Look where the chassis still are
  overlay.ovn.chassis_membership_info:
    nb_connection: "{{ __common_northbound }}"
    sb_connection: "{{ __common_southbound }}"
  register: __network_rest
  delegate_to: "{{ __common_northbound_host }}"
  environment: "{{ __common_credentials }}"

- name: Refuse to go on with a chassis in groups of gateways that others made
  ansible.builtin.assert:
    that: item.member_of | length == 0
    fail_msg: >-
      {{ item.name }} is still in {{ item.member_of | join(', ') }}, which this collection did not make. Take it out there, or name the
      groups in ovn_evacuate_ha_chassis_groups and the router ports in ovn_evacuate_router_ports, and run this again. It has left the
      other groups; nothing else was changed.
    quiet: true
  loop: "{{ __network_rest.chassis | default([]) | selectattr('name', 'in', __network_chosen) }}"
  loop_control:
    label: "{{ item.name }}"
  when: not __network_dry
