# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
breaking_changes:
  - >-
    uplink - the host of a managed bridge no longer routes connections from its physical interfaces into the bridge's NAT subnets, where they
    reached forwards and directly attached machines. Published ports, ``ipv4_routes``, ``ipv6_routes`` and the host's containers and VPN
    clients still work. To keep such a route, set ``host_routing: true`` on the uplink.
  - >-
    network_nic - a NIC of a provider network can no longer send from a chassis's tunnel address, with which it could inject packets into
    any network. Promiscuous NICs, and NICs that declare such an address, are exempt. If an instance routes packets of the hosts, or is a
    chassis that uses DHCP, set ``port_security: false`` on its NIC. This gives every provider network an ACL, so a site with OVN's
    ``default_acl_drop`` needs its own allow rules there.
