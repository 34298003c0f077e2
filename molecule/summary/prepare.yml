# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Delete the lab host that has OVN preinstalled
  hosts: host1
  gather_facts: false
  tasks:
    - name: Delete the container
      ansible.builtin.command:
        argv: [podman, rm, --force, --ignore, --time=0, "{{ lab_container }}"]
      changed_when: true
      delegate_to: localhost
      connection: local
      vars:
        ansible_become: false
        ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: Create a bare lab host
  ansible.builtin.import_playbook: ../lab/create.yml
