# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# central_patience: how many seconds the members of a cluster may take to find a leader.
- name: Look at the databases of all central hosts, also of those that this run leaves out
  overlay.ovn.cluster_info:
    rows: "{{ __central_several }}"
    wait_timeout: "{{ central_patience }}"
  loop: "{{ __common_central_hosts }}"
  delegate_to: "{{ item }}"
  run_once: true
  ignore_unreachable: true
  # Else a host that is dead ends the run of a task that runs once, though it is ignored.
  ignore_errors: true  # noqa: ignore-errors
  register: __central_looked

- name: Fail where a host that answers could not be looked at
  ansible.builtin.assert:
    that: __central_blind | length == 0
    fail_msg: "{{ __central_blind | map(attribute='item') | join(', ') }}: {{ __central_blind | map(attribute='msg') | join('; ') }}"
    quiet: true
  run_once: true
  vars:
    __central_blind: "{{ __central_looked.results | rejectattr('unreachable', 'defined') | selectattr('failed', 'true') }}"
