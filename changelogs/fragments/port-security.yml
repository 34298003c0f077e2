# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
security_fixes:
  - >-
    network_nic - with default settings, a guest could divert its neighbors' traffic with ARP, neighbor discovery, DHCP replies or router
    advertisements, and could skip ACLs with forged replies. Port security is now on by default, and permits random IPv6 addresses.
breaking_changes:
  - >-
    **Before you update, find the instances that route, bridge, serve DHCP, send router advertisements or use a protocol other than IP, and
    set** ``port_security: false`` **on their NICs.** Port security is now on by default, and the update cannot see what a guest does. Also
    declare each address that a guest configures itself, for example with keepalived, in ``shared_addresses``, ``ipv4_routes`` or
    ``ipv6_routes``. If instances get their addresses from such a DHCP server or router, set ``port_security: false`` on the network.
    IPv6 privacy addresses, provider networks and networks without a subnet need nothing. Run ``site --check`` to see the
    undeclared addresses that routers have learned.
  - >-
    network, network_nic - a NIC needs ``port_security: false`` if it is promiscuous, gets no address from its network, or is the next hop of
    ``ipv4_gateway``, ``ipv6_gateway``, ``ipv4_dhcp_gateway`` or ``ipv4_dhcp_routes``. For the last, a matching ``ipv4_routes`` on the NIC
    also works. A network with SLAAC and more than about 60 different MAC prefixes needs ``port_security: true`` or ``false``.
  - >-
    network_forward, network_load_balancer - a new ``target_address``, or a new gateway, must belong to a NIC, unless the network has no NICs
    yet or has a port without port security. Create the NIC first, or add the address to its ``shared_addresses``.
  - >-
    network_acl - port security replaces the ACL rows at the priorities 2 to 7 that protected trusted source addresses. In a network with
    ``port_security: false`` or without a subnet, NICs can therefore use any address again, so set that option only on the NICs that need it.
    Your own ``from-lport`` rules with those priorities now take effect.
  - >-
    network_nic - release 2.0.0 does not remove the default port security from ports. Before you return to it, apply
    ``port_security: false`` to the networks.
minor_changes:
  - explain, reachability - a packet that port security drops is reported with the options that declare its address.
  - >-
    import_lxd - a NIC that is promiscuous, or has neither DHCP nor an IPv4 address, is imported with ``port_security: false``, and the
    report says so.
bugfixes:
  - >-
    network_nic - on OVN 23.03, neighbors could not reach the link-local address of a NIC with ``port_security: true``.
