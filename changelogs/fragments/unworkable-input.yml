# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
breaking_changes:
  - >-
    network, networks - NAT now covers the ``ipv4_routes`` and ``ipv6_routes`` of NICs on every uplink, unless the uplink's own routes
    include them. Clients behind an instance, such as those of a VPN server, got no replies by default. If the upstream router has a route
    to such a prefix, set ``ipv4_nat_routes`` or ``ipv6_nat_routes`` to ``false``. The format update lists the prefixes.
  - >-
    network_acl - an allow rule that a later ``drop`` or ``reject`` rule of the same ACL covers is an error, because it never applied. Remove
    the blocking rule, as the default action rejects other traffic. To keep the traffic blocked, put that rule first. This and the next two
    errors also apply to what ``import_lxd`` wrote. They do not stop an undo, an evacuation, ``return_to_service``, or a ``site`` run that
    repairs a database. A rebuild without a backup counts as a new site.
  - >-
    network_acl, network_address_set - an address with host bits, such as ``10.0.0.5/24``, is an error, because it matched the whole subnet.
    To keep that, write ``10.0.0.0/24``.
  - >-
    network, network_load_balancer - IPv6 that cannot work is an error: an MTU below 1280, SLAAC with a prefix shorter than /64, NAT to a
    link-local address, and health checks before OVN 23.03. Each error names the option to change, such as ``ipv6_address: none``.
  - >-
    network, network_nic, network_load_balancer - a gateway at the address from which health checks are sent, usually the subnet's last one,
    is an error, because OVN answered for that address in place of the gateway. Give the gateway another address, or set
    ``healthcheck: false``.
