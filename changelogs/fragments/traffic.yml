# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - An ACL rule causes a warning if a rule with a higher precedence matches all of its packets.
  - A forward on a network's NAT address can have a default target.
  - The next run of ``site`` updates the rows of existing networks, forwards and load balancers. Open TCP connections are kept.
bugfixes:
  - A floating IP with ``ipv4_address_external`` or ``ipv6_address_external`` no longer blocks outbound TCP on OVN 26.03.
  - IPv6 listen addresses outside the uplink's subnet answer neighbor solicitations on OVN 26.03.
  - Hosts on the uplink can no longer reach the internal listen addresses of a network with NAT.
  - Names of instances with one address family resolve without a delay.
  - ACLs no longer block health checks on OVN 26.03. A backend that OVN cannot check causes a warning, and a health check that no backend can
    pass is turned off.
  - Running UDP streams follow changes to forwards, load balancers, NAT addresses and published ports.
  - Routers forget learned MAC addresses, so traffic recovers after the upstream router is replaced.
  - A managed bridge accepts OVN ranges that overlap DHCP ranges from which it assigns no addresses.
  - reachability - detect replies that a forward captures, forwards without a target, and a sender that is its own unhealthy backend.
  - reachability - do not crash with OVN 25.03 if the sender is one of the backends of a load balancer.
  - topology - a rollback restores a reference by name that was already dangling before the change.
