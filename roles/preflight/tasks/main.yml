# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# To be run once. What no module can see: whether the lists and the hosts of the inventory fit together, whichever hosts the run is
# limited to. Nothing is written before this has passed.
- name: Validate the format of ovn_networks and related inventory variables
  ansible.builtin.fail:
    msg: "{{ __preflight_errors }}"
  when:
    # Always true. The filter warns about misspelt variable names, here including play variables.
    - hostvars | overlay.ovn._review_variables([inventory_hostname], query('ansible.builtin.varnames', '^ovn_')) is sequence
    - __preflight_errors | length > 0
  vars:
    __preflight_errors: "{{ __preflight_lists | overlay.ovn._resource_errors }}"
    __preflight_lists:
      ovn_uplinks: "{{ ovn_uplinks | default(none) }}"
      ovn_networks: "{{ ovn_networks | default(none) }}"
      ovn_network_acls: "{{ ovn_network_acls | default(none) }}"
      ovn_network_address_sets: "{{ ovn_network_address_sets | default(none) }}"
      ovn_network_forwards: "{{ ovn_network_forwards | default(none) }}"
      ovn_network_load_balancers: "{{ ovn_network_load_balancers | default(none) }}"
      ovn_network_peers: "{{ ovn_network_peers | default(none) }}"
      ovn_instances: "{{ ovn_instances | default(none) }}"
      ovn_expectations: "{{ ovn_expectations | default(none) }}"

- name: Find a working central host among the hosts excluded from this play
  ansible.builtin.include_tasks: central.yml
  loop: "{{ __common_hosts.central | reject('in', ansible_play_hosts_all) }}"
  loop_control:
    loop_var: preflight_central
  when: __common_hosts.central | length > 1

- name: Validate references between hosts, uplinks, networks and instances
  ansible.builtin.fail:
    msg: "{{ __common_faults }}"
  when: __common_faults | length > 0
  vars:
    __common_faults: >-
      {{ __common_lists | overlay.ovn.inventory_faults(
           __common_hosts.chassis, __common_hosts.gateways, __common_identities, __common_db.southbound | length > 0) }}
    __common_lists:
      ovn_uplinks: "{{ __common_input_uplinks }}"
      ovn_networks: "{{ __common_input_networks }}"
      ovn_instances: "{{ __common_input_instances }}"
      ovn_state: "{{ ovn_state | default(none) }}"
      tls: "{{ __preflight_tls if __common_db.tls else {} }}"
    __preflight_tls:
      ovn_northbound_connection: "{{ ovn_northbound_connection | default([]) }}"
      ovn_southbound_connection: "{{ ovn_southbound_connection | default([]) }}"
      ovn_ovs_ssl: "{{ hostvars | overlay.ovn.host_values(__common_hosts.chassis, 'ovn_ovs_ssl', 'certificate') if __common_db.rbac else {} }}"
      uncertified: >-
        {{ '' if ovn_ca_cert is defined or not __common_db.client_files or __common_db.host in __common_hosts.certified
           else __common_db.host }}

- name: Check that each host runs a supported distribution
  ansible.builtin.fail:
    msg: "{{ __common_faults }}"
  when: __common_faults | length > 0
  vars:
    __common_faults: >-
      {{ hostvars | overlay.ovn.distribution_faults(ansible_play_hosts, __common_hosts.central, __common_host.supported_families | list) }}
