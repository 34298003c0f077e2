# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Start the instances
  ansible.builtin.import_playbook: ../lab/prepare.yml

- name: Set up SSH access
  ansible.builtin.import_playbook: ssh.yml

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
