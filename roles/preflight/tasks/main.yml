# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# To be run once. What no module can see: whether the lists and the hosts of the inventory fit together, whichever hosts the run is
# limited to. Nothing is written before this has passed.
- name: Look for a central host that northbound tasks can run on, among those that this run leaves out
  ansible.builtin.include_tasks: central.yml
  loop: "{{ __common_central_hosts | reject('in', ansible_play_hosts_all) }}"
  loop_control:
    loop_var: preflight_central
  when: __common_central_hosts | length > 1

- name: Refuse an inventory whose lists and hosts do not fit together
  ansible.builtin.fail:
    msg: "{{ __common_faults }}"
  when: __common_faults | length > 0
  vars:
    __common_faults: >-
      {{ __common_lists | overlay.ovn.inventory_faults(
           __common_chassis_hosts, __common_gateway_hosts, __common_identities, __common_southbound | length > 0) }}
    __common_lists:
      ovn_uplinks: "{{ ovn_uplinks | default([]) }}"
      ovn_networks: "{{ ovn_networks | default([]) }}"
      ovn_instances: "{{ ovn_instances | default([]) }}"
      ovn_state: "{{ ovn_state | default(none) }}"
      tls: "{{ __preflight_tls if __common_tls else {} }}"
    __preflight_tls:
      ovn_northbound_connection: "{{ ovn_northbound_connection | default([]) }}"
      ovn_southbound_connection: "{{ ovn_southbound_connection | default([]) }}"
      ovn_ovs_ssl: "{{ hostvars | overlay.ovn.host_values(__common_chassis_hosts, 'ovn_ovs_ssl', 'certificate') if __common_rbac else {} }}"
      uncertified: >-
        {{ '' if ovn_ca_cert is defined or not __common_client_files or __common_northbound_host in __common_certified
           else __common_northbound_host }}

- name: Refuse hosts whose packages and services are not known
  ansible.builtin.fail:
    msg: "{{ __common_faults }}"
  when: __common_faults | length > 0
  vars:
    __common_faults: >-
      {{ hostvars | overlay.ovn.distribution_faults(ansible_play_hosts, __common_central_hosts, __common_distributions | list) }}
