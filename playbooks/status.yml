# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Show chassis, networks and NICs as they are, and ping from instance to instance where these are network namespaces. Changes nothing, and
# fails where something is wrong. With -e ovn_status_outside=ADDRESS (or several, with commas) each of them pings that, too.
- name: Check what the run was started with
  hosts: all:localhost
  tags: [always]
  gather_facts: false
  tasks:
    - name: Refuse a run that would do nothing, or half of it
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: selected

- name: Look at the databases
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: true
  gather_subset: ["!all", min, network]
  tasks:
    - name: Read what is there, and what differs from it
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: status

- name: Look at the certificates
  hosts: >-
    {{ [ovn_central_group | default('ovn_central'), ovn_chassis_group | default('ovn_chassis')]
       + groups[ovn_clients_group | default('ovn_clients')] | default([]) + groups[ovn_dns_group | default('ovn_dns')] | default([]) }}
  gather_facts: false
  tasks:
    - name: See when they end
      ansible.builtin.include_role:
        name: overlay.ovn.common
        tasks_from: certificates
      when: ovn_tls | default(true) | bool

- name: Look at the instances
  hosts: "{{ ovn_chassis_group | default('ovn_chassis') }}"
  gather_facts: false
  tasks:
    - name: Ping from instance to instance
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: pings

- name: Status
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  tasks:
    - name: Tell it
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: report_status
