# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the state of the interconnection databases
  ansible.builtin.import_tasks: read.yml

- name: Restart upgraded interconnection services and convert the database schemas
  ansible.builtin.import_tasks: services.yml
  vars:
    __interconnect_convert: true
