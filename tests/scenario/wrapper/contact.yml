# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The usual ways in which a user's own tasks reach other machines.
- name: Contact the site
  hosts: hv1.example,workstation
  gather_facts: false
  ignore_unreachable: true
  vars:
    ansible_become: false
  tasks:
    - name: Connect to a database from the host
      ansible.builtin.wait_for: &database {host: 198.18.7.7, port: 6641, timeout: 1, connect_timeout: 1}
      failed_when: false

    - name: Connect to a database from the controller
      ansible.builtin.wait_for: *database
      delegate_to: localhost
      failed_when: false

    - name: Delegate to a host outside the inventory
      ansible.builtin.ping:
      delegate_to: 198.18.8.8
      vars:
        ansible_connection: ssh

    - name: Write a file on the controller
      ansible.builtin.raw: touch {{ playbook_dir | quote }}/written-on-the-controller
      connection: local
      failed_when: false
