# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Back up the interconnection databases
  ansible.builtin.import_tasks: backup.yml

- name: Copy the backup of the interconnection databases to the controller
  ansible.builtin.include_tasks: fetch_backup.yml
  vars:
    interconnect_fetch_dir: "{{ ovn_central_backup_fetch_dir | default('', true) }}"
  when: interconnect_fetch_dir is truthy and __interconnect_backed.results | default([]) is truthy and not ansible_check_mode
