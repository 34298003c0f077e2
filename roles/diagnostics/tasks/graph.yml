# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Validate the variable ovn_graph_source
  ansible.builtin.assert:
    that: __diagnostics_graph_source in ['databases', 'inventory']
    fail_msg: "ovn_graph_source: {{ __diagnostics_graph_source }} is not valid. Use databases or inventory. Nothing was changed."
    quiet: true
  run_once: true

- name: Build the topology diagram from the OVN databases
  ansible.builtin.include_tasks: graph_databases.yml
  when: __diagnostics_graph_source == 'databases'

- name: Write the topology diagram to a file on the Ansible controller
  ansible.builtin.copy:
    content: "{{ __diagnostics_drawn.graph if __diagnostics_graph_source == 'databases' else __diagnostics_inventory_graph }}"
    dest: "{{ __diagnostics_graph }}"
    mode: "0644"
  run_once: true
  delegate_to: localhost
  become: false
  vars:
    ansible_become: false  # An inventory variable would override the keyword.
