# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# To be run after common's read_status.yml. Nothing is ever written here: in check mode, what the inventory does not name is told as if it
# went.
- name: Group instance NICs by host
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: assigned
  vars:
    __common_remembered: "{{ __common_status }}"

- name: Compare the inventory with the configuration stored in the northbound database
  overlay.ovn.networks:
    uplinks: "{{ __network_known_uplinks }}"
    networks: "{{ __network_entries }}"
    network_address_sets: "{{ ovn_network_address_sets | default(omit, true) }}"
    network_acls: "{{ ovn_network_acls | default(omit, true) }}"
    network_forwards: "{{ ovn_network_forwards | default(omit, true) }}"
    network_load_balancers: "{{ ovn_network_load_balancers | default(omit, true) }}"
    network_peers: "{{ ovn_network_peers | default(omit, true) }}"
    network_nics: "{{ __common_nic_entries }}"
    purge: true
    allow_empty: true
    force: true
    adopt: "{{ __common_base_names | length > 0 }}"
    report_rows: 1000
    nb_connection: "{{ __common_db.northbound }}"
    wait: none
  check_mode: true
  changed_when: false
  register: __network_compared
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"
  vars:
    __common_remembered: "{{ __common_status }}"
    # A port that asks for another chassis than the inventory says is a difference, too.
    __common_nic_places: {}
    __common_nic_hosts: "{{ __common_hosts.chassis }}"
    # One without networks is remembered where it had some, and made where it gets one.
    __network_known_uplinks: >-
      {{ __common_uplinks | rejectattr('name', 'in', __common_uplinks_gone)
         | selectattr('name', 'in', __common_input_networks | map(attribute='network', default='none') | list
                                    + __common_status.document.uplinks | map(attribute='name') | list) }}
