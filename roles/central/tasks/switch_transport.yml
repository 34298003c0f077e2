# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Switch RAFT members between TCP and TLS, one at a time
  ansible.builtin.include_tasks: rejoin.yml
  loop: "{{ __central_plan.rejoins }}"
  loop_control:
    loop_var: central_turn
    label: "{{ central_turn.host }}"
  run_once: true
