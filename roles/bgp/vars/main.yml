# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Contains the passwords. Never store this value in a fact, loop over it or print it.
__bgp_settings: "{{ ovn_uplinks | default([], true) | overlay.ovn._bgp_settings(__bgp_host) }}"
__bgp_host:
  asn: "{{ ovn_bgp_asn | default(none) }}"
  router_id: "{{ ovn_bgp_router_id | default(none) }}"
  source_addresses: "{{ ovn_bgp_source_addresses }}"
  addresses: >-
    {{ (hostvars | overlay.ovn.chassis_identities([inventory_hostname]))[0].encap_ips
       + [ansible_facts.default_ipv4.address | default(''), ansible_facts.default_ipv6.address | default('')] }}
  parents: "{{ __common_uplink_parents }}"
  gateway_parents: "{{ __common_hosts.gateways | map('extract', hostvars) | map(attribute='ovn_uplink_parents', default={}) | list }}"

# In check mode, the network and instance_nic roles predict the routes, because their changes are not in the database.
__bgp_routes: "{{ __network_made.bgp_routes | default(__instance_nic_made.bgp_routes) | default(__bgp_database.routes) | default({}) }}"
__bgp_evacuated: "{{ __bgp_database.evacuated | default([]) }}"
