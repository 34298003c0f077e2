# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Report that tasks are skipped because OVN is not set up yet
  ansible.builtin.debug:
    msg: "{{ __instance_nic_missing }}, so this run skips the affected NICs."
  when:
    - __common_run.installs_nothing
    - __common_db.missing or __common_host.missing or __instance_nic_bridge_coming

# Where the role "network" was run before, it looked, and made the ports together with the networks.
- name: Read the network configuration and NIC locations from the database
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: read_document
  when:
    - not __common_document_is_current | default(false)
    - not __instance_nic_by_network
    - not __common_db.missing
  run_once: true

- name: Group instance NICs by host
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: assigned

- name: Simulate the NIC changes on temporary copies of the OVN databases
  ansible.builtin.include_tasks: rehearse.yml
  when: __common_rehearsal_owed and not __instance_nic_by_network and not __common_db.missing
  run_once: true

- name: Validate the NIC changes before detaching a NIC
  overlay.ovn.networks:
    network_nics: "{{ __common_nic_entries }}"
    state: "{{ ovn_state | default(omit) }}"
    adopt: "{{ __common_base_names | length > 0 }}"
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
    wait: none
    wait_timeout: "{{ ovn_wait_timeout | default(omit) }}"
  check_mode: true
  changed_when: false
  when:
    - not (ansible_check_mode or __instance_nic_by_network or __common_db.missing)
    - __instance_nic_absent | length > 0
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Detach the NICs whose state is set to absent
  ansible.builtin.include_tasks: absent.yml
  when:
    - not __instance_nic_by_network
    - __instance_nic_absent | length > 0

- name: Configure the logical switch ports of the NICs
  ansible.builtin.include_tasks: ports.yml
  when:
    - not __instance_nic_by_network
    - not __common_db.missing
    - __common_nic_entries | length > 0
  run_once: true

- name: Attach instance NICs on the selected hosts
  ansible.builtin.include_tasks: attach.yml
  when: __common_assigned.present
