# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Draw the networks and their hosts
  overlay.ovn.topology_graph:
    format: "{{ __common_graph_formats[__common_graph | splitext | last] | default('html') }}"
    view: "{{ ovn_graph_view | default(omit) }}"
    expectations: "{{ ovn_expectations | default(omit) }}"
    nb_connection: "{{ __common_northbound }}"
    sb_connection: "{{ __common_southbound }}"
  register: __common_drawn
  run_once: true
  delegate_to: "{{ __common_northbound_host }}"
  environment: "{{ __common_credentials }}"

- name: Keep the picture on the controller
  ansible.builtin.copy:
    content: "{{ __common_drawn.graph }}"
    dest: "{{ __common_graph }}"
    mode: "0644"
  run_once: true
  delegate_to: localhost
  become: false
