# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Choose one backup name for all central hosts
  ansible.builtin.set_fact:
    __central_backup: "{{ ovn_central_backup_name | default(now(true, '%Y%m%dT%H%M%SZ')) }}"
  run_once: true

# One host at a time: a server does nothing else meanwhile.
- name: Back up the databases and verify the backup
  overlay.ovn.database_backup:
    folder: "{{ __common_run.backup_dir }}"
    name: "{{ __central_backup }}"
    keep: "{{ ovn_central_backup_keep | default(omit) }}"
    compact: "{{ ovn_central_compact | default(omit) }}"
  throttle: 1
  register: __central_backed

- name: Show the backup path
  ansible.builtin.debug:
    msg: >-
      {{ __central_backed.path }}{{ '' if __central_backed is changed else ' already exists and was not changed' }}

- name: Fetch a copy of the backup to the controller
  ansible.builtin.include_tasks: fetch_backup.yml
  when: ovn_central_backup_fetch_dir | default('', true) != ''
