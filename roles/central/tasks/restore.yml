# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Registers __central_sources for rebuild.yml, and changes nothing.
- name: Read the database state
  ansible.builtin.import_tasks: gather.yml

- name: Find the database backups
  ansible.builtin.find:
    paths: "{{ __common_run.backup_dir }}"
    patterns: ovn?b_db.db
    recurse: true
    depth: 2
  register: __central_backups

- name: Select the backup to restore
  overlay.ovn._plan:
    step: plan.central_rebuild.select_backup
  register: __central_sources
  run_once: true

- name: Require the user to confirm the database restore
  ansible.builtin.import_tasks: confirm.yml
