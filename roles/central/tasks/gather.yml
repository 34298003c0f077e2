# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# central_wait_for: what to wait for on the hosts of this run. central_logs: whether to read the RAFT logs.
- name: Read the database state of all central hosts
  overlay.ovn.cluster_info:
    options_file: "{{ __central_info.options_file }}"
    rows: "{{ __central_info.rows }}"
    logs: "{{ central_logs | default(false) }}"
    peers: "{{ __central_info.peers }}"
    wait_for: "{{ central_wait_for | default('leader') if item in ansible_play_hosts else 'leader' }}"
    wait_timeout: "{{ 60 if central_wait_for is defined and item in ansible_play_hosts else 10 }}"
  loop: "{{ __common_hosts.central }}"
  delegate_to: "{{ item }}"
  run_once: true
  # The planning steps handle failed and unreachable hosts.
  ignore_errors: true  # noqa: ignore-errors
  register: __central_members
