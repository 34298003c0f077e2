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
  hosts: ovn_chassis
  gather_facts: false
  tasks:
    - name: Install the SSH server and sudo
      ansible.builtin.apt:
        name: [openssh-server, sudo]
        install_recommends: false

    - name: Create the login user
      ansible.builtin.user:
        name: deploy

    - name: Configure the authorized key, sudo and umask 027
      ansible.builtin.lineinfile:
        path: "{{ item.path }}"
        line: "{{ item.line }}"
        create: true
        mode: "0444"
      loop:
        - {path: /home/deploy/.ssh/authorized_keys, line: "{{ hostvars.outside.lab_controller_user.ssh_public_key }}"}
        - {path: /etc/pam.d/sshd, line: session required pam_umask.so nousergroups umask=0027}
        - {path: /etc/sudoers.d/deploy, line: "deploy ALL=(ALL) NOPASSWD: ALL"}
        - {path: /etc/sudoers.d/deploy, line: "Defaults umask=0027, !fqdn, env_file=/etc/lab/sudo.env"}
        # The same bytecode cache that the lab connection plugin uses.
        - {path: /etc/lab/sudo.env, line: PYTHONPATH=/usr/local/lib/lab/bytecode}
