# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
ansible_user: root
ansible_ssh_executable: "{{ inventory_dir }}/../ssh"
ansible_ssh_private_key_file: "{{ lookup('ansible.builtin.env', 'KERNEL_FILES') }}/key"
ansible_control_path_dir: "{{ lookup('ansible.builtin.env', 'KERNEL_STATE') }}/ssh"
ansible_ssh_args: -o ControlMaster=auto -o ControlPersist=60
ansible_ssh_transfer_method: piped
ansible_pipelining: true
ansible_python_interpreter: /usr/local/lib/lab/python3
