# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: What the instances run on, and what they run
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Make the image of their host, and the kernel of the virtual machines
      ansible.builtin.command:
        cmd: "{{ playbook_dir }}/../../tests/tools/{{ item }}"
      loop: [lab-image runtimes, vm-files guest]
      changed_when: true

- name: Start one more host
  ansible.builtin.import_playbook: ../lab/create.yml

- name: Start the instance that pings
  ansible.builtin.import_playbook: ../lab/prepare.yml
