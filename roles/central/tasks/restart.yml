# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check that the database cluster is healthy before restarting its members
  overlay.ovn._plan:
    step: plan.central.allow_restarts
  run_once: true

- name: Restart the central services one host at a time, starting with RAFT followers
  ansible.builtin.include_tasks: turn.yml
  loop: "{{ __central_plan.restarts }}"
  loop_control:
    loop_var: central_turn
    label: "{{ central_turn.host }}"
  run_once: true

- name: Find the new RAFT leaders
  ansible.builtin.include_tasks: settle.yml
  when: __central_plan.listeners | length > 0 and not ansible_check_mode
