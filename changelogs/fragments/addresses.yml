# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - network_nic, networks - a NIC may have a fixed address in one family and ``none`` in the other. With ``flavor`` incus a fixed
    address needs no DHCP, as with Incus.
  - network, networks - subnets of two addresses (10.1.0.0/31, fd42::/127) are taken whole, for networks and for uplinks.
  - network, networks - what no router or instance can have an address in is refused, with the option (multicast, loopback, 0.0.0.0/8,
    link-local IPv6, a broadcast address, a /32 or /128). ``ipv6_dhcp`` needs a /64, or with ``ipv6_dhcp_stateful`` one that is
    shorter.
  - network, networks - names of uplinks that no bridge mapping can hold, and an empty name of a network, are refused.
