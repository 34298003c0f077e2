# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Show chassis, networks and NICs, and ping between the instances that are network namespaces. Changes nothing.
# Exits with status 2 if there is a problem, including an unreachable host. A ping that an ACL or router policy blocks is not a problem.
# To write the findings of the health checks to a file on the controller, add -e ovn_status_json=FILE.
# To ping addresses beyond the uplink as well, add -e ovn_status_outside=ADDRESS[,ADDRESS...].
- name: Validate the command line and inventory
  hosts: "{{ lookup('overlay.ovn._settings', 'hosts.everyone') }}"
  tags: [always]
  gather_facts: false
  strategy: &linear "{{ lookup('overlay.ovn._settings', 'run.strategy') }}"
  tasks:
    - name: Validate tags, host limit and inventory groups
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: selected

- name: Inspect the OVN databases
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  strategy: *linear
  tasks:
    - name: Read the state of the databases
      ansible.builtin.import_role:
        name: overlay.ovn.diagnostics
        tasks_from: status

- name: Inspect the daemons, flows, interfaces and certificates of each host
  hosts: >-
    {{ [ovn_central_group | default('ovn_central'), ovn_chassis_group | default('ovn_chassis')]
       + groups[ovn_clients_group | default('ovn_clients')] | default([]) + groups[ovn_dns_group | default('ovn_dns')] | default([]) }}
  gather_facts: false
  strategy: *linear
  tasks:
    - name: Collect the health data of the host
      ansible.builtin.import_role:
        name: overlay.ovn.diagnostics
        tasks_from: inspect_host

- name: Test the tunnels
  hosts: "{{ ovn_chassis_group | default('ovn_chassis') }}"
  gather_facts: false
  strategy: *linear
  tasks:
    - name: Exchange test frames with the other chassis
      ansible.builtin.import_role:
        name: overlay.ovn.diagnostics
        tasks_from: pings

- name: Report the status of the deployment
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  strategy: *linear
  tasks:
    - name: Show the status and the detected problems
      ansible.builtin.import_role:
        name: overlay.ovn.diagnostics
        tasks_from: report_status
