# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The controller's private key is the file "key" in the lab's state directory.
- name: Allow SSH logins for a non-root user with sudo
  hosts: ovn_chassis
  gather_facts: false
  tasks:
    - name: Create the SSH key of the controller
      ansible.builtin.command:
        argv: [ssh-keygen, -q, -t, ed25519, -N, "", -f, "{{ lab_state }}/key"]
        creates: "{{ lab_state }}/key"
      delegate_to: localhost
      connection: local
      run_once: true  # noqa: run-once[task]
      vars:
        ansible_become: false
        ansible_python_interpreter: "{{ ansible_playbook_python }}"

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
        - {path: /home/deploy/.ssh/authorized_keys, line: "{{ lookup('ansible.builtin.file', lab_state ~ '/key.pub') }}"}
        - {path: /etc/pam.d/sshd, line: session required pam_umask.so nousergroups umask=0027}
        - {path: /etc/sudoers.d/deploy, line: "deploy ALL=(ALL) NOPASSWD: ALL"}
        - {path: /etc/sudoers.d/deploy, line: "Defaults umask=0027, !fqdn, env_file=/etc/lab/sudo.env"}
        # The same bytecode cache that the lab connection plugin uses.
        - {path: /etc/lab/sudo.env, line: PYTHONPATH=/usr/local/lib/lab/bytecode}
