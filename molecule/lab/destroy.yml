# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Remove the lab's containers, networks and folder, and nothing else.
- name: Remove the lab
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    lab_name: "{{ lookup('ansible.builtin.env', 'LAB_NAME', default='ovnlab') }}"
    lab_state: "{{ lookup('ansible.builtin.env', 'LAB_STATE', default='/var/lib/overlay-ovn-lab/' ~ lab_name) }}"
  tasks:
    - name: List the lab's containers
      ansible.builtin.command:
        argv: [podman, ps, --all, --quiet, --filter, "label=overlay.ovn.lab.name={{ lab_name }}"]
      register: lab_found_containers
      changed_when: false

    - name: List podman networks
      ansible.builtin.command:
        argv: [podman, network, ls, --quiet]
      register: lab_found_networks
      changed_when: false

    - name: Remove the containers
      ansible.builtin.command:
        argv: "{{ ['podman', 'rm', '--force', '--ignore', '--time', '2', '--volumes'] + lab_containers }}"
      vars:
        lab_containers: "{{ lab_found_containers.stdout_lines }}"
      when: lab_containers | length > 0
      changed_when: true
      register: lab_removed
      until: lab_removed is succeeded
      retries: 3
      delay: 2

    - name: Remove the networks
      ansible.builtin.command:
        argv: "{{ ['podman', 'network', 'rm'] + lab_networks }}"
      vars:
        lab_networks: >-
          {{ [lab_name ~ '-underlay', lab_name ~ '-wire'] | intersect(lab_found_networks.stdout_lines) }}
      when: lab_networks | length > 0
      changed_when: true
      register: lab_removed
      until: lab_removed is succeeded
      retries: 3
      delay: 2

    - name: Remove the lab state directory
      ansible.builtin.file:
        path: "{{ lab_state }}"
        state: absent
