# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Failures are collected here and reported together by report_status.yml.
- name: Gather network facts from the central hosts
  ansible.builtin.setup:
    gather_subset: ["!all", min, network]
  register: __diagnostics_contact
  ignore_errors: true
  ignore_unreachable: true

- name: Check the database servers
  ansible.builtin.include_tasks: members.yml
  when: __common_host.manages_services and not __diagnostics_contact.unreachable | default(false)

- name: Read chassis, networks and NICs from the databases
  overlay.ovn.networks_info:
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
  register: __diagnostics_status
  failed_when: false
  ignore_unreachable: true
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"
  vars:
    __common_lost: "{{ __diagnostics_lost }}"

- name: Check whether ovn-northd and the chassis have applied the configuration
  overlay.ovn.sync_info:
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
    chassis: "{{ __common_system_ids.values() | reject('in', __diagnostics_status.evacuated) | list }}"
    wait_timeout: "{{ ovn_status_wait }}"
  when: "'networks' in __diagnostics_status"
  register: __diagnostics_sync
  failed_when: false
  ignore_unreachable: true
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"
  vars:
    __common_lost: "{{ __diagnostics_lost }}"

- name: Run the reachability tests defined in the variable ovn_expectations
  ansible.builtin.include_tasks: reached.yml
  when: ovn_expectations | default([], true) | length > 0 and 'networks' in __diagnostics_status

- name: Determine which test pings each host sends
  ansible.builtin.set_fact:
    __diagnostics_planned_pings: >-
      {{ __diagnostics_status | overlay.ovn.status_pings(__common_input_instances, ovn_status_outside | default('') | overlay.ovn.names) }}
    __diagnostics_mtus: "{{ __diagnostics_status.networks | default([]) | map(attribute='mtu') | select | unique }}"
    __diagnostics_evacuated: "{{ __diagnostics_status.evacuated | default([]) }}"
  run_once: true
