# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Add a third host for the RAFT cluster of the long form
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Add host3 to the lab
      ansible.builtin.add_host:
        name: host3
        groups: lab
        ansible_host: 198.18.0.13
      when: lookup('ansible.builtin.env', 'OVN_TEST_LONG') | length > 0

- name: Create the lab
  ansible.builtin.import_playbook: ../lab/create.yml
