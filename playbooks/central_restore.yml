# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Take both databases back to a backup of backup.yml: -e ovn_restore=last, or its name; without that they are listed. It says what would be
# lost, and does it with -e ovn_central_confirm=true. Rows keep their UUIDs, and packets flow meanwhile. The hosts may be bare.
- name: Check what the run was started with
  hosts: all:localhost
  tags: [always]
  gather_facts: false
  tasks:
    - name: Refuse a run that would do nothing, or half of it
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: selected

- name: Look at the hosts
  hosts: &certified >-
    {{ [ovn_central_group | default('ovn_central'), ovn_chassis_group | default('ovn_chassis')]
       + groups[ovn_clients_group | default('ovn_clients')] | default([]) }}
  gather_facts: true
  gather_subset: ["!all", min, network]

- name: Check what is asked for
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Choose the backup
      ansible.builtin.import_role:
        name: overlay.ovn.central
        tasks_from: restore

# Central hosts may be new, and the one that had the authorities may be lost.
- name: Certificates
  hosts: *certified
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Give the hosts what they show each other
      ansible.builtin.include_role:
        name: overlay.ovn.pki
      when: ovn_tls | default(true) | bool

- name: Central services
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Begin anew with these rows
      ansible.builtin.import_role:
        name: overlay.ovn.central
        tasks_from: rebuild
