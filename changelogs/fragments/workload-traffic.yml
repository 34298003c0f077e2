# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - network - add ``ipv4_dhcp_options`` and ``ipv6_dhcp_options`` for further DHCP options, such as those for PXE.
  - network - add ``ipv4_nat_routes`` and ``ipv6_nat_routes``, which apply NAT to the internal routes of NICs, and warn about untranslated
    routes.
  - network - add the uplink options ``ipv4_subnet`` and ``ipv6_subnet`` for a gateway that is link-local or outside the subnet.
  - network - warn about unrequested router advertisements on external interfaces and tunnels, a link-local NAT address, many ephemeral
    listen ports on a NAT address, and ``arp_proxy`` before OVN 23.06.
  - dhcp_options, topology - warn about a change to a DHCP option that a network manages.
  - network - with the new option ``dns_ipv4_mapped``, programs that use musl, as on Alpine Linux, resolve the names of instances that have
    no IPv6 address.
bugfixes:
  - network - the router follows an IPv4 address that moves between instances, even if it is not in ``shared_addresses``.
  - network - with multicast snooping, members no longer lose their groups after five minutes.
  - network - packets for a closed port of a forward, or for an unused address in the uplink's routes, no longer loop between router and
    uplink.
  - network - a router without an IPv6 uplink advertises a low preference if the network has external interfaces or tunnels.
  - network - keep the DHCP options and router advertisement settings that the network does not manage.
  - reachability - trace connections from a host on the uplink into a NAT network, and detect a link-local NAT address.
breaking_changes:
  - network - on a managed bridge, NAT also covers the internal routes of NICs. If you route such a prefix on the host yourself and need its
    source addresses, set ``ipv4_nat_routes`` or ``ipv6_nat_routes`` to false on the network.
  - network - the next run updates the rows of existing networks without closing connections. Update the collection on all controllers,
    because an earlier release does not know the new rows.
  - network role - in an IPv4-only network with Docker or Podman NICs or pools, names also have an IPv4-mapped address. Connections still
    use IPv4. In scripts, use ``getent ahostsv4`` and ``ping -4``, or set ``dns_ipv4_mapped`` to false on the network.
  - network - new router policies at priorities 1 and 2 drop packets for the uplink's routes that the router would send back to the uplink.
    If your own policies handle such packets, give them priority 3 or higher.
  - network - with multicast snooping, OVN now sends IGMP and MLD queries. To rely on another querier, set
    ``other_config:mcast_querier=false`` on the network's switch.
