# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
__common_bgp_hosts: "{{ hostvars | overlay.ovn._bgp_hosts(__common_hosts.gateways) }}"
__common_interconnect_gateways: >-
  {{ groups[ovn_interconnect_gateways_group | default('ovn_interconnect_gateways')] | default([], true) or __common_hosts.gateways }}

# A host of this play that has the lists of the inventory.
__common_some_chassis: "{{ ansible_play_hosts_all | select('in', __common_hosts.chassis) | first | default(inventory_hostname) }}"

# Graph formats by file extension. Any other extension selects HTML.
__common_graph_formats: {.svg: svg, .md: mermaid, .mmd: mermaid}

__common_become_hint: "Run the playbook with --become (-b), or set ansible_become: true in the inventory. Nothing was changed."

# The networks whose rows have names of their own.
__common_base_names: >-
  {{ __common_input_networks | selectattr('base_name', 'defined') | list
     + __common_input_networks | selectattr('renamed_from', 'defined') | list }}

# What the chassis of the inventory are called, by host.
__common_system_ids: "{{ hostvars | overlay.ovn.system_ids(__common_hosts.chassis) }}"

# Who each chassis of the inventory is. Facts are not needed: a host whose address is not known yet has no encap_ips here.
__common_identities: "{{ hostvars | overlay.ovn.chassis_identities(__common_hosts.chassis, ansible_play_hosts) }}"

# The uplinks as the networks know them, and the names of those that go.
__common_uplinks: "{{ __common_input_uplinks | overlay.ovn.without_key('state') }}"
__common_uplinks_gone: >-
  {{ __common_input_uplinks | selectattr('state', 'defined') | selectattr('state', 'eq', 'absent') | map(attribute='name') }}

# The chassis of the inventory that the networks have as gateways, though their hosts are none any more.
__common_gateways_left: >-
  {{ (hostvars | overlay.ovn.system_ids(__common_hosts.chassis | difference(__common_hosts.gateways)
       | select('in', ansible_play_hosts_all))).values() | select('in', __common_gateway_members) }}

# Whether this run gives instances their NICs. With the networks alone, none leaves its network for another one: it would have neither.
__common_nics_come: "{{ 'nics' in __common_run.tags or 'networks' not in __common_run.tags }}"
# The chassis that ports ask for by now, by port.
__common_nic_places: "{{ __common_remembered | default({}) | overlay.ovn.nic_places(__common_input_networks) }}"

# The hosts whose NICs get ports.
__common_nic_hosts: "{{ ansible_play_hosts }}"
# The hosts that let go of what is marked absent: those of this run, and those that are no chassis of the inventory any more.
__common_nic_leavers: >-
  {{ ansible_play_hosts + __common_input_instances | map(attribute='host') | unique | difference(__common_hosts.chassis) }}
# The NICs as the module networks takes them.
__common_nic_entries: >-
  {{ __common_assigned.nics
     | overlay.ovn.nic_ports(__common_nic_places, __common_nic_hosts, __common_nic_leavers, ovn_state | default('present') == 'absent') }}

__common_rehearsing: >-
  {{ ovn_expectations | default([], true) | length > 0 and ovn_state | default('present') == 'present'
     and ovn_simulate | default(ovn_rehearse) | default('warn') != 'never' }}
__common_rehearsal_required: "{{ __common_rehearsing and ovn_simulate | default(ovn_rehearse) | default('warn') == 'required' }}"
# Whether the task that writes has to see to it, as nobody has before.
__common_rehearsal_owed: "{{ __common_rehearsal_required and not __network_was_rehearsed | default(false) }}"
__common_uplink_parents: "{{ ovn_uplink_parents | default({}, true) }}"
__common_true_values: ["true", "t", "yes", "y", "on", "1"]
__common_looked_for: "{{ __common_host.manages_packages and 'ovn_installed_packages' in ansible_facts }}"
