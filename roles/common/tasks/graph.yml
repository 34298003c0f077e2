# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Refuse what there is no picture of
  ansible.builtin.assert:
    that: __common_graph_source in ['databases', 'inventory']
    fail_msg: "ovn_graph_source: {{ __common_graph_source }} is neither databases nor inventory. Nothing was changed."
    quiet: true
  run_once: true

- name: Draw what the databases have
  ansible.builtin.include_tasks: graph_databases.yml
  when: __common_graph_source == 'databases'

- name: Keep the picture on the controller
  ansible.builtin.copy:
    content: "{{ __common_drawn.graph if __common_graph_source == 'databases' else __common_inventory_graph }}"
    dest: "{{ __common_graph }}"
    mode: "0644"
  run_once: true
  delegate_to: localhost
  become: false
  vars:
    ansible_become: false  # An inventory variable would override the keyword.
