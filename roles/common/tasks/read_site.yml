# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Sets the variables of read_document.yml, evacuated.yml and assigned.yml with a single module run.
- name: Read the network configuration and the gateway chassis from the database
  ansible.builtin.import_tasks: read_document.yml
  vars:
    common_membership: true

- name: Record the evacuated hosts and the gateway chassis
  ansible.builtin.set_fact:
    __common_membership: "{{ __common_gateways }}"
    __common_stored_ipsec: "{{ __common_gateways.ipsec | default({}) }}"
    __common_evacuated: "{{ __common_evacuated_now }}"
    __common_evacuated_hosts: "{{ __common_evacuated_now }}"
    __common_gateway_members: "{{ __common_gateways | overlay.ovn.gateway_members }}"
  run_once: true
  vars:
    __common_gateways: "{{ __common_remembered.membership | default({}) }}"
    __common_evacuated_now: >-
      {{ __common_system_ids | dict2items | selectattr('value', 'in', __common_gateways.evacuated) | map(attribute='key') | list
         if __common_gateways.evacuated | default([]) else [] }}

- name: Group the instance NICs by host
  ansible.builtin.import_tasks: assigned.yml
