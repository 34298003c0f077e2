# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
security_fixes:
  - >-
    network, networks - machines on the uplink and other tenants could look up the private names and addresses of a network and its peers,
    with a DNS query to a forward, a load balancer or a routed address. OVN's own answers no longer reach the uplink.
  - >-
    network, networks - routers no longer announce internal listen addresses on the uplink, answer neighbor solicitations for them, or quote
    the private address behind a forward in an ICMP error.
  - >-
    network, networks - a meter on each switch drops the ICMP errors that can leak memory of ``ovn-controller`` (CVE-2026-5265), and
    stateless networks no longer have DHCPv6 by default (CVE-2026-5367).
breaking_changes:
  - >-
    network, networks - ``ipv6_dhcp`` no longer defaults to ``true``. OVN answers DHCPv6 only with ``ipv6_dhcp: true``,
    ``ipv6_dhcp_stateful: true`` or ``ipv6_dhcp_options``. NICs keep their IPv6 addresses, and router advertisements announce the search list
    and the first IPv6 DNS server. If guests need DHCPv6, set ``ipv6_dhcp: true``. Earlier releases also stored that value as the default, so
    only a run that lists the network keeps it; run ``site`` first, and after you undo one of their changes.
    To do without DHCPv6, remove the value from their exports. New exports omit it unless you set it.
  - >-
    network, networks - a UDP query from the uplink for the name or address of an instance times out, and on OVN 23.03 also one from another
    site. OVN used to answer it, even in place of a DNS server in the network. Set ``dns_mode: none`` to let such a server get every query, or
    publish the names with ``dns_zone_forward``.
  - >-
    network, networks - routers no longer forward unicast packets that arrive from the uplink in broadcast or multicast frames. In a static
    neighbor entry, use the router's MAC address.
