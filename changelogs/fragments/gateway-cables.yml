# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - >-
    uplink_failover - a standby gateway that loses its tunnels no longer attracts inbound traffic. While it is isolated, its monitor drops
    what the routers send to a physical uplink.
  - >-
    uplink_failover - on OVN 23.09 to 25.03, including Debian 13, the routers are announced again after gateways have lost each other, so
    that a quiet network regains its inbound traffic.
breaking_changes:
  - >-
    uplink_failover - a gateway whose carrier is back becomes a standby, and no longer takes its networks from a working gateway, which
    broke idle connections that use NAT. To move them back with their NAT state, run the ``return_to_service`` playbook for the host.
    The hold time no longer doubles after repeated failures.
  - >-
    uplink_failover - an uplink fails after ``ovn_gateway_detection_time`` without carrier, three seconds by default, instead of half a
    second, so that a short flap moves nothing. Lower that variable for a quicker failover.
  - >-
    uplink_failover - a gateway that has lost its BFD sessions to two or more chassis, and has no other, keeps all its routers off a
    physical uplink. That includes a network for which it is the only gateway, so give such a network a second one.
known_issues:
  - >-
    On OVN 23.03 (Debian 12), a quiet network can lose its inbound traffic after two gateways have lost contact with each other, because
    the active one cannot be made to announce the router again. The loss ends when an instance sends a packet through the uplink, or when
    the upstream router repeats its ARP request, which can take five minutes.
