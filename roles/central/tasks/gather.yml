# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# central_wait_for: what the hosts of this run have been started for, and is worth a minute. central_logs: whether logs are read.
- name: Check that this collection manages the OVN database services
  ansible.builtin.fail:
    msg: >-
      The databases on {{ inventory_hostname }} are managed externally (ovn_manage_services is false). Use the tool that manages them.
      Nothing was changed.
  when: not __common_host.manages_services

- name: Read the database state of all central hosts
  overlay.ovn.cluster_info:
    options_file: "{{ __central_info_arguments.options_file }}"
    rows: "{{ __central_info_arguments.rows }}"
    logs: "{{ central_logs | default(false) }}"
    peers: "{{ __central_info_arguments.peers }}"
    wait_for: "{{ central_wait_for | default('leader') if item in ansible_play_hosts else 'leader' }}"
    wait_timeout: "{{ 60 if central_wait_for is defined and item in ansible_play_hosts else 10 }}"
  loop: "{{ __common_hosts.central }}"
  delegate_to: "{{ item }}"
  run_once: true
  ignore_unreachable: true
  # Else a host that is dead ends the run of a task that runs once, though it is ignored.
  ignore_errors: true  # noqa: ignore-errors
  register: __central_looked

- name: Fail if the database state of a reachable host cannot be read
  ansible.builtin.assert:
    that: __central_blind | length == 0
    fail_msg: "{{ __central_blind | map(attribute='item') | join(', ') }}: {{ __central_blind | map(attribute='msg') | join('; ') }}"
    quiet: true
  run_once: true
  vars:
    __central_blind: "{{ __central_looked.results | rejectattr('unreachable', 'defined') | selectattr('failed', 'true') }}"
