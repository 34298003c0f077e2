# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
breaking_changes:
  - >-
    managed bridges - a host that forwards only because of a managed bridge no longer routes between its physical interfaces, bonds and
    VLANs, unless NAT or IPsec applies to the packets. If you made such a host a router after deploying the bridge, set
    ``host_routing: true`` on each of its managed bridges before you update. Connections to and from the host itself are not filtered.
  - >-
    managed bridges - instances can no longer open TCP connections, except to port 53, to 169.254.0.0/16 and the other addresses of cloud
    metadata services, which gave them the host's credentials. If they need those, set ``host_metadata: true`` on the uplink.
  - >-
    managed bridges - the host drops the BGP connections that its NAT would send to one of its own ``bgp_peers``, where they could reset
    the host's session. Give an instance that needs such a session an address from the uplink's routes, with ``ipv4_address_external`` or
    ``ipv6_address_external``.
  - >-
    managed bridges - the host no longer forwards packets from other interfaces that have a source address in the bridge's subnet, if it
    would translate them or send them to the bridge. If a VPN or another network uses such addresses, renumber it.
  - >-
    managed bridges - ``site`` asks for the confirmation of the format update before it loads these rules, but only if a network uses the
    bridge. ``return_to_service``, and the ``uplink`` role and module in your own plays, load them without asking. Set the options above
    first, or postpone the rules with ``ovn_accept_format=later``. Every managed bridge now needs ``nft``, which the role installs.
