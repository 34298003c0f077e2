# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Begin anew where half of the servers of a cluster, or more, are lost for good. Take these hosts out of ovn_central first, and keep them
# switched off. It says whose rows it takes and what may be lost, and does it with -e ovn_central_confirm=true. Then run site.yml.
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

- name: Check what is left
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Choose the servers that know most
      ansible.builtin.import_role:
        name: overlay.ovn.central
        tasks_from: recover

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
