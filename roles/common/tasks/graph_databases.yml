# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Draw the networks and their hosts
  overlay.ovn.topology_graph:
    format: "{{ __common_graph_format }}"
    view: "{{ ovn_graph_view | default(omit) }}"
    expectations: "{{ ovn_expectations | default(omit) }}"
    nb_connection: "{{ __common_northbound }}"
    sb_connection: "{{ __common_southbound }}"
  register: __common_drawn
  run_once: true
  delegate_to: "{{ __common_northbound_host }}"
  environment: "{{ __common_credentials }}"
