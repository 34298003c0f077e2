# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - >-
    networks - with OVN 24.03.6, 24.03.7, 24.09.3, 25.03.0 to 25.03.2 (Debian 13) and 25.09.0 to 25.09.2, a standby gateway no longer
    attracts and drops inbound traffic, and the warning about that is gone. Filters on the external switch drop its ARP requests and
    neighbor solicitations. If you turned off the aging of MAC bindings as a workaround, turn it on again after the update, for each such
    network, with ``ovn-nbctl --no-leader-only set Logical_Router overlay-NAME-lr options:mac_binding_age_threshold=300``.
  - >-
    networks - routers no longer answer large multicast and broadcast packets of other machines on the uplink with ICMP errors, which made
    IPv6 senders lower their MTU.
  - >-
    networks - enlarging a subnet no longer takes all backends with health checks out of service on OVN 24.03.3 to 25.09.2. The checks keep
    their source address, which stays reserved.
known_issues:
  - >-
    Before OVN 24.03.7 and 25.03.2, including on Debian 12 and 13, a quiet network can lose its inbound traffic after two gateways have
    briefly lost contact with each other, because the active one does not announce the router again. The loss ends when an instance sends a
    packet through the uplink, or when the upstream router repeats its ARP request, which can take five minutes. Do not set
    ``garp_max_timeout_sec`` against it, because a gateway that has lost the databases then keeps attracting traffic after its evacuation.
  - >-
    On the OVN releases that need the filter for standby gateways, one neighbor solicitation can pass it after a host becomes a standby or
    restarts, and interrupt inbound traffic for some seconds. On Debian 13, this concerns only routers without an IPv4 address on the uplink.
