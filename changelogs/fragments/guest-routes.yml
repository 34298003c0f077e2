# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
breaking_changes:
  - >-
    network, networks - a network with a subnet of your choice needs ``ipv4_nat`` or ``ipv6_nat`` if its uplink has a gateway but no
    routes in that address family, because its instances silently had no outbound access. Set the option to ``true``, or to ``false`` if
    the upstream router has a route to the subnet. A deployed network gets a warning, but ``validate`` rejects it.
  - >-
    instances - with several NICs, a network without an uplink no longer takes the default route or the DNS server from one that has an
    uplink. Its NIC gets routes to the network's peers in the same site instead. To keep the previous routes, set ``other_nics: none``
    on the NICs. If you call ``network_nic`` or ``networks`` directly, set ``other_nics`` to get the new behavior.
  - >-
    network, networks - DHCP clients keep their default route when the network has ``ipv4_dhcp_routes``. To suppress that route, set
    ``ipv4_dhcp_gateway: none``.
  - >-
    network, networks - DHCPv4 announces ``dns_search`` in every flavor. If the list lacks ``dns_domain``, add it to keep resolving the
    short names of instances.
  - >-
    reachability, site - an expectation is no longer met if the sender or the receiver lacks a route, if another NIC's default route can
    take the packets, or if the subnet has neither a NAT option nor a route on the uplink. ``site`` can therefore fail its final check
    with an unchanged inventory. Run ``site --check``, and apply the remedy that it names, such as ``ipv4_nat: false`` for a routed subnet.
bugfixes:
  - network, networks - a router without an IPv6 uplink advertises itself with a low preference in every network.
  - >-
    network, networks - an automatic subnet avoids the DNS servers and, where possible, the routes of the uplink. If no subnet is left,
    the task reports an error for ``ipv4_address`` or ``ipv6_address`` instead of an internal error.
