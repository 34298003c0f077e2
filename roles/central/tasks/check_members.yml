# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the database state
  ansible.builtin.import_tasks: gather.yml

- name: Check that no RAFT member was lost during the previous restart
  overlay.ovn._plan:
    step: plan.central.allow_next_restart
    host: "{{ central_turn.host }}"
  run_once: true
