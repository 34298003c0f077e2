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
    - name: Remove the containers, networks and state directory
      overlay.ovn._lab:
        step: destroy
        lab: "{{ lab_name }}"
        directory: "{{ lab_state }}"
