# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
breaking_changes:
  - >-
    network - machines on an uplink can no longer use an OVN router as their next hop to a NAT subnet, to translated routes of NICs, to an
    IP version that the uplink lacks, or to a peer. The database cannot show who uses such a route. Before you update, look for routes to
    OVN's private subnets on your upstream routers, VPN servers and hosts, including the host of ``lxdbr0``, and for ``nat`` tasks that
    translate a peer's subnet. Set ``allow_direct_routing: true`` on each network that must stay reachable in this way. Forwards, load
    balancers, a subnet without NAT through its own router, and connections from the address of a managed bridge are not affected.
minor_changes:
  - network - add ``allow_direct_routing``, which lets machines on an uplink route to the network's private addresses.
security_fixes:
  - >-
    interconnect - a machine on the uplink could send packets to a peer in another site by using a source address of the local network, if
    that network had no ACLs. The router now drops all packets from the uplink to another site.
bugfixes:
  - network_forward, network_load_balancer - an automatic listen address is no longer allocated inside a NAT subnet on the same uplink.
