# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Say whether one reaches the other, why not, and what to do: -e ovn_from=c1 -e ovn_to=www -e ovn_port=443.
# Sends no packet, and changes nothing.
- name: Check what the run was started with
  hosts: all:localhost
  tags: [always]
  gather_facts: false
  tasks:
    - name: Refuse a run that would do nothing, or half of it
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: selected

- name: Look where the databases are
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: true
  gather_subset: ["!all", min, network]

- name: Follow a connection
  hosts: "{{ ovn_central_group | default('ovn_central') }}:{{ ovn_chassis_group | default('ovn_chassis') }}"
  gather_facts: false
  tasks:
    - name: Say who reaches whom
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: explain
