# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Hosts without OVN
  hosts: host1:host2
  gather_facts: false
  tasks:
    - name: Remove those that have it
      ansible.builtin.command:
        argv: [podman, rm, --force, --time=0, "{{ lab_container }}"]
      changed_when: true
      delegate_to: localhost
      connection: local
      vars:
        ansible_python_interpreter: "{{ ansible_playbook_python }}"

    - name: Choose the bare image
      ansible.builtin.set_fact:
        lab_image: base

- name: Start them anew
  ansible.builtin.import_playbook: ../lab/create.yml

- name: Give the upstream router a DNS server
  ansible.builtin.import_playbook: ../lab/resolver.yml
