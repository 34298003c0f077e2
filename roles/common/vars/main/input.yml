# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The resource lists in canonical form: names are strings, keys and choices have their documented spelling, and empty values are
# omitted. Roles read these variables instead of the user's. The other resource lists go straight to modules, which normalize them.
__common_input_instances: "{{ ovn_instances | default([]) | overlay.ovn._resource_list('ovn_instances') }}"
__common_input_uplinks: "{{ ovn_uplinks | default([]) | overlay.ovn._resource_list('ovn_uplinks') }}"
__common_input_networks: "{{ ovn_networks | default([]) | overlay.ovn._resource_list('ovn_networks') }}"
