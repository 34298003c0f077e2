# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the state of the interconnection databases
  ansible.builtin.import_tasks: read.yml

- name: Renew the certificates of the interconnection databases and install this site's current CA
  ansible.builtin.import_tasks: services.yml
  vars:
    __interconnect_renew: true
