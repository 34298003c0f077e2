# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - network_forward - add ``target_instance`` and ``target_device``, with which a forward follows the address of a NIC.
  - site playbook - warn when backups, metrics, BGP or the LXD connection are turned off because their settings disappeared.
  - static_route, topology - warn about a new route that overlaps a route to a network's NICs or peers.
security_fixes:
  - networks and related modules - reject a subnet, NIC route, listen address or peering that overlaps another destination of the same
    router. A NIC route could capture the traffic of another peer or site. Stored conflicts cause a warning.
  - network_nic, networks - do not allocate an address that an existing forward, load balancer, DHCP option or allow rule refers to.
bugfixes:
  - site playbook - keep the resources of an undefined list, and prune nothing if Ansible could not parse an inventory source.
  - site playbook - keep the interconnection if ``ovn_interconnect_site`` is undefined, and its gateways if the inventory lacks their hosts.
  - dns_zone role - keep the zones if ``ovn_dns_zones`` is undefined.
  - networks - do not prune a network that is peered with another site, or a NIC that is the target of an unlisted forward or load balancer.
  - networks - warn when a NIC loses an address that is still a target.
  - networks - warn if rollback data lacks the automatic address of a NIC, and release the static address of a NIC that has no origin.
  - network_load_balancer - warn that OVN before 23.03 ignores IPv6 health checks.
