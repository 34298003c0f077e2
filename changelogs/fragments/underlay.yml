# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
breaking_changes:
  - >-
    uplink - the host of a managed bridge no longer routes connections from its physical interfaces into the bridge's NAT subnets, where they
    reached forwards and directly attached machines. Published ports, ``ipv4_routes``, ``ipv6_routes`` and the host's containers and VPN
    clients still work. To keep such a route, set ``host_routing: true`` on the uplink.
