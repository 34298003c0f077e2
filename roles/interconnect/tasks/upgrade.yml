# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the state of the interconnection databases
  ansible.builtin.import_tasks: read.yml

- name: Back up the interconnection databases before converting them
  ansible.builtin.import_tasks: backup.yml
  vars:
    __interconnect_backup_hosts: "{{ __interconnect_reachable | selectattr('installed') | selectattr('ca_cert') | map(attribute='item') }}"

- name: Restart upgraded interconnection services and convert the database schemas
  ansible.builtin.import_tasks: services.yml
  vars:
    __interconnect_convert: true
