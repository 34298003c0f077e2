# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Refuse to restart members while others are missing
  ansible.builtin.assert:
    that: ansible_check_mode or __central_plan.failing | length == 0
    fail_msg: >-
      {{ __central_plan.restarts | map(attribute='host') | join(', ') }} would have to restart, and the cluster lacks
      {{ __central_plan.failing | join(', ') }} already. Bring that back, or take it out with the playbook central_remove, and run this
      again. The new options are written; the daemons go on with the old ones.
    quiet: true
  run_once: true

- name: Restart one host after the other, followers first
  ansible.builtin.include_tasks: turn.yml
  loop: "{{ __central_plan.restarts }}"
  loop_control:
    loop_var: central_turn
    label: "{{ central_turn.host }}"
  run_once: true

- name: See who leads now
  ansible.builtin.include_tasks: settle.yml
  when:
    - __central_plan.listeners | length > 0
    - not ansible_check_mode
