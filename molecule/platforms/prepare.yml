# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Delete the lab hosts that have OVN preinstalled
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Delete the containers
      ansible.builtin.command:
        argv: [podman, rm, --force, --ignore, --time=0, "{{ hostvars[item].lab_container }}"]
      loop: "{{ groups.imitations }}"
      changed_when: true

- name: Create bare lab hosts
  ansible.builtin.import_playbook: ../lab/create.yml

- name: Build the imitations
  hosts: lab
  gather_facts: false
  tasks:
    - name: Set up the host
      ansible.builtin.command:
        argv: "{{ [playbook_dir ~ '/files/build-host', inventory_hostname] + lab_packages }}"
      delegate_to: localhost
      connection: local
      vars:
        ansible_python_interpreter: "{{ ansible_playbook_python }}"
      changed_when: true
