# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The resource lists in canonical form: names are strings, keys and choices have their documented spelling, and empty values are
# omitted. Roles read these variables instead of the user's. The other resource lists go straight to modules, which normalize them.
__common_input_instances: "{{ ovn_instances | default([]) | overlay.ovn._resource_list('ovn_instances') }}"
__common_input_uplinks: "{{ ovn_uplinks | default([]) | overlay.ovn._resource_list('ovn_uplinks') }}"
__common_input_networks: "{{ ovn_networks | default([]) | overlay.ovn._resource_list('ovn_networks') }}"

# Resources of a list that is not set are never pruned.
__common_lists_unset:
  ovn_uplinks: "{{ ovn_uplinks | default(none) is none }}"
  ovn_networks: "{{ ovn_networks | default(none) is none }}"
  ovn_network_address_sets: "{{ ovn_network_address_sets | default(none) is none }}"
  ovn_network_acls: "{{ ovn_network_acls | default(none) is none }}"
  ovn_network_forwards: "{{ ovn_network_forwards | default(none) is none }}"
  ovn_network_load_balancers: "{{ ovn_network_load_balancers | default(none) is none }}"
  ovn_network_peers: "{{ ovn_network_peers | default(none) is none }}"
  ovn_instances: "{{ ovn_instances | default(none) is none }}"
