# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the database state
  ansible.builtin.import_tasks: gather.yml

- name: Plan the changes to the database clusters
  overlay.ovn._plan:
    step: plan.central.plan
    waited: "{{ central_wait_for | default('') }}"
  register: __central_plan
  run_once: true
