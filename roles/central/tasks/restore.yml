# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Sets __central_rebuild, for rebuild.yml. Writes nothing.
- name: Read the database state
  ansible.builtin.import_tasks: gather.yml

- name: Find the database backups
  ansible.builtin.find:
    paths: "{{ __common_run.backup_dir }}"
    patterns: ovn?b_db.db
    recurse: true
    depth: 2
  register: __central_found

- name: Select the backup to restore
  ansible.builtin.set_fact:
    __central_rebuild: >-
      {{ __central_looked.results | overlay.ovn.cluster_rebuild(
           hostvars | overlay.ovn.host_values(sources, '__central_found', 'files'),
           ovn_restore_backup | default(ovn_restore) | default('') | string) }}
  run_once: true
  vars:
    sources: "{{ ansible_play_hosts | intersect([ovn_restore_host]) if ovn_restore_host is defined else ansible_play_hosts }}"

- name: Require the user to confirm the database restore
  ansible.builtin.import_tasks: confirm.yml
