# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
__uplink_is_gateway: "{{ inventory_hostname in __common_gateway_hosts }}"

# The uplinks as this host has them.
__uplink_wishes: >-
  {{ __common_input_uplinks | overlay.ovn.uplink_wishes(ovn_uplink_parents | default({}), ovn_state | default('present') == 'absent') }}

# The uplinks that this run pruned from the northbound database.
__uplink_pruned: >-
  {{ __network_made.orphans | default([]) | selectattr('type', 'eq', 'uplinks') | selectattr('status', 'eq', 'deleted')
     | map(attribute='name') | list }}

# What to ping from here so that routers learn the way outside.
__uplink_lessons: "{{ __uplink_wired | default({}) | overlay.ovn.uplink_lessons(__network_made | default({})) }}"
