# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the state of the interconnection databases
  ansible.builtin.import_tasks: read.yml

- name: Back up the interconnection databases before converting them
  ansible.builtin.import_tasks: backup.yml
  vars:
    interconnect_backup_hosts: "{{ __interconnect_settings.prepared }}"

- name: Restart upgraded interconnection services and convert the database schemas
  ansible.builtin.import_tasks: services.yml
  vars:
    interconnect_action: convert
