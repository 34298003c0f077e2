# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check that the database cluster is healthy before restarting its members
  ansible.builtin.assert:
    that: ansible_check_mode or __central_plan.failing | length == 0
    fail_msg: >-
      The central services on {{ __central_plan.restarts | map(attribute='host') | join(', ') }} must restart, but these RAFT members are
      already down: {{ __central_plan.failing | join(', ') }}. Start them, or remove them with the central_remove playbook, and run this
      playbook again. The new options were written, but the services still use the old ones.
    quiet: true
  run_once: true

- name: Restart the central services one host at a time, starting with RAFT followers
  ansible.builtin.include_tasks: turn.yml
  loop: "{{ __central_plan.restarts }}"
  loop_control:
    loop_var: central_turn
    label: "{{ central_turn.host }}"
  run_once: true

- name: Read the cluster state again after restarting the central services
  ansible.builtin.include_tasks: settle.yml
  when:
    - __central_plan.listeners | length > 0
    - not ansible_check_mode
