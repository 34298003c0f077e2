# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Give all hosts new keys and certificates, while connections stay. With -e ovn_rotate=authorities the authorities are new, too, and what
# the former ones have signed opens nothing afterwards: for a host that is in other hands. A run that was broken off can be run again.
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

- name: Check the databases
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: See that all members are at work
      ansible.builtin.import_role:
        name: overlay.ovn.central
        tasks_from: whole

- name: Certificates
  hosts: *certified
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Replace them
      ansible.builtin.import_role:
        name: overlay.ovn.pki
        tasks_from: rotate

# A server never forgets an authority that it has trusted.
- name: Central services
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: See who trusts former authorities still
      ansible.builtin.import_role:
        name: overlay.ovn.central
        tasks_from: settle

    - name: Restart these
      ansible.builtin.import_role:
        name: overlay.ovn.central
        tasks_from: restart
