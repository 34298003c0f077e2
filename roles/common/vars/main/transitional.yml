# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
__common_remembered: "{{ lookup('overlay.ovn._settings', 'stored.networks') }}"
__common_membership: "{{ lookup('overlay.ovn._settings', 'stored.membership') }}"
__common_evacuated_hosts: "{{ query('overlay.ovn._settings', 'stored.evacuated')[0] }}"
__common_input_instances: "{{ query('overlay.ovn._settings', 'resources.instances')[0] }}"
__common_input_uplinks: "{{ query('overlay.ovn._settings', 'resources.uplinks')[0] }}"
__common_input_networks: "{{ query('overlay.ovn._settings', 'resources.networks')[0] }}"
__common_base_names: "{{ [1] if lookup('overlay.ovn._settings', 'resources.has_base_names') else [] }}"
__common_system_ids: "{{ lookup('overlay.ovn._settings', 'hosts.system_ids') }}"
__common_bgp_hosts: "{{ hostvars | overlay.ovn._bgp_hosts(__common_hosts.gateways) }}"
__common_interconnect_gateways: >-
  {{ groups[ovn_interconnect_gateways_group | default('ovn_interconnect_gateways')] | default([], true) or __common_hosts.gateways }}
__common_graph_formats: {.svg: svg, .md: mermaid, .mmd: mermaid}
__common_uplink_parents: "{{ ovn_uplink_parents | default({}, true) }}"
__common_true_values: ["true", "t", "yes", "y", "on", "1"]
