# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
breaking_changes:
  - >-
    network, networks - a network with a subnet of your choice needs ``ipv4_nat`` or ``ipv6_nat`` if its uplink has a gateway but no
    routes in that address family, because its instances silently had no outbound access. Set the option to ``true``, or to ``false`` if
    the upstream router has a route to the subnet. A deployed network gets a warning, but ``validate`` rejects it.
bugfixes:
  - >-
    network, networks - an automatic subnet avoids the DNS servers and, where possible, the routes of the uplink. If no subnet is left,
    the task reports an error for ``ipv4_address`` or ``ipv6_address`` instead of an internal error.
