# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Registers __central_sources for rebuild.yml, and changes nothing.
- name: Read the database state
  ansible.builtin.import_tasks: gather.yml
  vars:
    central_logs: true

- name: Select the cluster member with the most recent RAFT log
  overlay.ovn._plan:
    step: plan.central_rebuild.select_log
  register: __central_sources
  run_once: true

- name: Require the user to confirm the database cluster recovery
  ansible.builtin.import_tasks: confirm.yml
