# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
__uplink_is_gateway: "{{ inventory_hostname in __common_hosts.gateways }}"

# The uplinks as this host has them.
__uplink_wishes: >-
  {{ __common_input_uplinks | overlay.ovn.uplink_wishes(__common_uplink_parents, ovn_state | default('present') == 'absent') }}

__uplink_managed: "{{ __uplink_wishes | selectattr('managed_bridge', 'defined') if __uplink_is_gateway else [] }}"
# Debian's package dnsmasq would also start a DNS server on all interfaces.
__uplink_packages: >-
  {{ ['nftables', 'dnsmasq-base' if __common_host.distribution.package_manager == 'apt' else 'dnsmasq']
     + (['ethtool'] if __common_host.datapath_type == 'netdev' else []) }}

# The uplinks that this run pruned from the northbound database.
__uplink_pruned: >-
  {{ __network_made.orphans | default([]) | selectattr('type', 'eq', 'uplinks') | selectattr('status', 'eq', 'deleted')
     | map(attribute='name') | list }}

# What to ping from here so that routers learn the way outside.
__uplink_lessons: "{{ __uplink_wired | default({}) | overlay.ovn.uplink_lessons(__network_made | default({})) }}"

# The desired state that the survey role compares. The site playbook skips this role on a host where it matches.
__uplink_checks: >-
  {%- set ovs = {'ovs_connection': ovn_ovs_connection | default(none)} -%}
  {%- set detached = [] -%}
  {%- for name in __common_input_uplinks | map(attribute='name') | difference(__uplink_wishes | map(attribute='name')) -%}
  {%- set _ = detached.append({'name': name}) -%}
  {%- endfor -%}
  {%- set installs = __common_host.manages_packages and __uplink_wishes | selectattr('managed_bridge', 'defined') | list -%}
  {{ ([{'names': query('ansible.builtin.vars', '__uplink_packages')[0]}] if installs else []) | overlay.ovn._checks('packages')
     + __uplink_wishes | overlay.ovn._checks('uplink', datapath_type=__common_host.datapath_type or none, **ovs)
     + detached | overlay.ovn._checks('uplink', state='absent', force=true, **ovs) if __uplink_is_gateway else [] }}
