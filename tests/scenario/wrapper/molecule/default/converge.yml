# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Enter the lab
  ansible.builtin.import_playbook: overlay.ovn.lab.enter

- name: Apply the wrapper role
  hosts: ovn_chassis
  vars:
    ansible_connection: ssh
  roles: [company_ovn]
