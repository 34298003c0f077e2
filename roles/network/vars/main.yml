# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# What hosts were called before this run.
__network_replaced: >-
  {{ (hostvars | overlay.ovn.host_values(__common_hosts.chassis, '__chassis_registered', 'replaced')).values() | flatten }}

# The gateways that lose an uplink and stay gateways of others, with the networks that are on it.
__network_unwired: >-
  {{ hostvars | overlay.ovn.unwired_gateways(
       __common_hosts.gateways | select('in', ansible_play_hosts_all), __common_input_uplinks,
       __network_document.networks | default([]) + __common_input_networks,
       (__common_membership | default({})).gateways | default([])) }}

# Whether the networks are only judged, and not made.
__network_judging: false

# Only the collection's playbooks set __common_origin. Resources of other playbooks that use this role are never pruned.
__network_finds_orphans: "{{ __common_origin is defined and ovn_state | default('present') == 'present' }}"
# The input of the filter _prune_scope.
__network_run:
  requested: "{{ ovn_prune | overlay.ovn._bool('ovn_prune') }}"
  ignore: "{{ ovn_prune_ignore | default([], true) | overlay.ovn.names }}"
  allow_empty: "{{ ovn_prune_allow_empty | default(false) | overlay.ovn._bool('ovn_prune_allow_empty') }}"
  undefined: "{{ __common_lists_unset | dict2items | selectattr('value') | map(attribute='key') + __common_extra_only | default([]) }}"
  only: "{{ __common_run.only }}"
  tags: "{{ __common_run.tags }}"
  host: "{{ inventory_hostname }}"
  chassis: "{{ __common_system_ids }}"
  known: "{{ __common_membership.chassis | default([]) | rejectattr('remote') | map(attribute='name') }}"
  gateways: "{{ __common_hosts.gateways }}"
  selected: "{{ ansible_play_hosts_all }}"
  active: "{{ ansible_play_hosts }}"
  uplinks: "{{ __common_uplinks | map(attribute='name') }}"
  leaving: "{{ __common_assigned.nics | rejectattr('state', 'eq', 'present') | map(attribute='named') }}"

# Whether the host of northbound tasks gets its packages from the roles.
__network_library_comes: >-
  {{ __common_db.host in __common_hosts.central + __common_hosts.chassis
     and hostvars[__common_db.host].ovn_manage_packages | default(true) | overlay.ovn._bool('ovn_manage_packages') }}

# Whether expectations are judged with this task: in a real run before any host is touched, in a check run when the gateways are known.
__network_rehearsed: >-
  {{ __common_rehearsing and (not __network_judging if ansible_check_mode
     else ((__common_remembered | default({})).document is defined) if __network_judging else __common_rehearsal_owed) }}
__network_drawn: "{{ ovn_plan_graph is defined and ansible_check_mode and not __network_judging }}"

# For each uplink the system-ids of the gateways that wired all of theirs in this run.
__network_wired: >-
  {{ __network_assumed_gateways if __network_assumed_gateways is defined
     else hostvars | overlay.ovn.wired_gateways(__common_hosts.gateways) }}

# The system-ids of the hosts that a playbook for some of them is run for.
__network_chosen: "{{ (hostvars | overlay.ovn.system_ids(__common_hosts.named)).values() | list }}"
# The central host that keeps the change which is to be taken back: the one that is named, else the last of all.
__network_keeper: >-
  {{ ovn_northbound_host | default(hostvars | overlay.ovn.change_keeper(ansible_play_hosts, ovn_undo | default('last')), true)
     | default(__common_db.host, true) }}
# The names of the undo records on that host, oldest first, and of the records that this host has in addition.
__network_history: >-
  {{ hostvars[__network_keeper]['__network_kept'].files | default([]) | map(attribute='path') | map('basename') | map('splitext')
     | map('first') | overlay.ovn._text }}
__network_unreplicated: >-
  {{ __network_kept.files | map(attribute='path') | map('basename') | map('splitext') | map('first') | difference(__network_history) }}
__network_undo_shown: "{{ ansible_check_mode or not ovn_undo_confirm | default(false) | overlay.ovn._bool('ovn_undo_confirm') }}"
__network_force: "{{ ovn_evacuate_force | default(false) | overlay.ovn._bool('ovn_evacuate_force') }}"
# The instances that are on these hosts.
__network_staying: "{{ __network_document | overlay.ovn.instances_on(__network_chosen) }}"
# Whether a decommission only says what it would do.
__network_dry: "{{ ansible_check_mode or not ovn_decommission_confirm | default(false) | overlay.ovn._bool('ovn_decommission_confirm') }}"

# What the tunnels leave to the networks.
# A run that cannot disable IPsec, because of its tags, must not raise the MTU either.
__network_underlay: >-
  {%- set stored = __common_membership.ipsec | default({}) -%}
  {%- set ipsec = ovn_ipsec | overlay.ovn._bool('ovn_ipsec') if ovn_ipsec | default(none) is not none
                  else stored.requested | default(none) -%}
  {%- set stays = stored.enabled | default(false) and __common_run.tags is subset([
        'central', 'uplinks', 'networks', 'nics', 'ovn_backup_schedule', 'ovn_bgp', 'ovn_interconnect', 'ovn_lxd', 'ovn_metrics']) -%}
  {{ hostvars | overlay.ovn.tunnel_underlay(__common_hosts.chassis) | combine({} if ipsec is none else {'encap_ipsec': ipsec or stays}) }}

# The uplinks that the inventory's networks are on; others are the business of hosts alone.
__network_uplinks: >-
  {{ __common_uplinks | selectattr('name', 'in', __common_input_networks | map(attribute='network', default='none')) }}

# The uplinks that nobody needs when the inventory's networks are gone: an uplink may have networks of others too.
__network_free_uplinks: "{{ __common_uplinks | overlay.ovn.free_uplinks(__network_document, __common_input_networks) }}"

# The uplinks that are marked absent and that the database still remembers.
__network_uplinks_gone: >-
  {{ __common_uplinks | selectattr('name', 'in', __common_uplinks_gone)
     | selectattr('name', 'in', __network_document.uplinks | default([]) | map(attribute='name')) }}
__network_document: "{{ (__common_remembered | default({})).document | default({}) }}"

# The networks of the inventory, with what the hosts know of them.
__network_entries: >-
  {{ __common_input_networks
     | overlay.ovn.network_entries(__network_wired, __network_underlay, __network_tunnel_test.rejected | default({}) | list) }}
