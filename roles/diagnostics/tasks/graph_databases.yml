# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Draw a diagram of the networks and their hosts
  overlay.ovn.topology_graph:
    format: "{{ __diagnostics_graph_format }}"
    view: "{{ __diagnostics_graph_view }}"
    expectations: "{{ ovn_expectations | default(omit, true) }}"
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
  register: __diagnostics_drawn
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"
