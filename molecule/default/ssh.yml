# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Set up an unprivileged controller
  hosts: outside
  gather_facts: false
  tasks:
    - name: Install the SSH client
      ansible.builtin.apt:
        name: openssh-client
        install_recommends: false

    - name: Create the controller user and its SSH key
      ansible.builtin.user:
        name: ansible
        generate_ssh_key: true
        ssh_key_type: ed25519
      register: lab_controller_user

    - name: Install Ansible, the collection and the inventory
      ansible.builtin.command:
        argv: ["{{ playbook_dir }}/controller", install]
      delegate_to: localhost
      changed_when: true

- name: Allow SSH logins for a non-root user with sudo
  ansible.builtin.import_playbook: ../lab/ssh.yml
  vars:
    lab_public_key: "{{ hostvars.outside.lab_controller_user.ssh_public_key }}"
