# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Start the instances, the upstream router and the SSH servers
  ansible.builtin.import_playbook: ../lifecycle/prepare.yml

- name: Set up an unprivileged controller
  hosts: outside
  gather_facts: false
  tasks:
    - name: Install the SSH client
      ansible.builtin.apt:
        name: openssh-client
        install_recommends: false

    - name: Create the controller user
      ansible.builtin.user:
        name: ansible

    - name: Install Ansible, the collection and the SSH key
      ansible.builtin.command:
        argv: ["{{ playbook_dir }}/controller", install]
      delegate_to: localhost
      changed_when: true

- name: Create unmanaged resources that the collection must preserve
  hosts: host2
  gather_facts: false
  tasks:
    - name: Create an unmanaged bridge and bridge mapping
      ansible.builtin.command:
        argv:
          - ovs-vsctl
          - --may-exist
          - add-br
          - br-foreign
          - --
          - set
          - bridge
          - br-foreign
          - datapath_type=netdev
          - --
          - set
          - Open_vSwitch
          - .
          - external_ids:ovn-bridge-mappings=FOREIGN:br-foreign
      changed_when: true
