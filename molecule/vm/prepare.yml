# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Build the images
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Build the host with the instance managers, and the guest kernel
      ansible.builtin.command:
        cmd: "{{ playbook_dir }}/../../tests/tools/{{ item }}"
      loop: [lab-image runtimes, vm-files guest]
      changed_when: true

- name: Start one more host
  ansible.builtin.import_playbook: ../lab/create.yml

- name: Start the instances that ping
  ansible.builtin.import_playbook: ../lab/prepare.yml
