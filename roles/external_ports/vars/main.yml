# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
__external_ports_here: "{{ __external_ports_all.hosts[inventory_hostname] | default({'interfaces': [], 'tunnels': []}) }}"

# The external interfaces of this host that an uplink also uses.
__external_ports_conflicts: >-
  {{ __external_ports_here.interfaces | selectattr('name', 'in', __external_ports_uplink_parents) | list
     if inventory_hostname in __common_hosts.gateways else [] }}
__external_ports_uplink_parents: >-
  {{ __common_input_uplinks | overlay.ovn.uplink_wishes(__common_uplink_parents, false)
     | map(attribute='parent', default='') | list }}

# The logical ports that no host attached. This is known only if every chassis ran the role.
__external_ports_results: >-
  {{ __common_hosts.chassis | map('extract', hostvars) | selectattr('__external_ports_applied.attached', 'defined')
     | map(attribute='__external_ports_applied.attached') | overlay.ovn._text }}
__external_ports_unattached: >-
  {{ __external_ports_all.ports | reject('in', __external_ports_results | combine) | list
     if __external_ports_results | length == __common_hosts.chassis | length else [] }}
