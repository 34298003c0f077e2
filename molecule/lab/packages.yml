# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# lab_packages lists Debian packages that the image lacks. They come from lab_packages_suite (default: the host's suite).
- name: Make extra packages installable in the lab hosts
  hosts: lab
  gather_facts: false
  tasks:
    - name: Add an apt source with the packages in lab_packages
      ansible.builtin.command:
        argv: "{{ [lab_tool, lab_container, lab_packages_suite | default(lab_suite)] + lab_packages }}"
      delegate_to: localhost
      connection: local
      vars:
        ansible_python_interpreter: "{{ ansible_playbook_python }}"
        lab_tool: "{{ playbook_dir }}/../../tests/tools/lab-packages"
      when: lab_packages | default([]) | length > 0
      register: lab_source
      changed_when: lab_source.stdout | length > 0
