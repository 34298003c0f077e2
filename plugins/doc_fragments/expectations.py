# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Documentation for the EXPECTATIONS argument spec in module_utils/tasks/reachability.py."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  expectations:
    description:
      - The connections to verify. Each item names sources and targets, and states whether traffic between them must be allowed or blocked.
    type: list
    elements: dict
    suboptions:
      from:
        description:
          - The sources of the connection. Each item is an IP address or the name of an instance, logical port, network, ACL or port group.
            A network, ACL or port group stands for all of its NICs. V(outside) stands for external hosts that are reached through the
            uplinks.
          - If a name is ambiguous, prefix it with its type, as in V(network web), V(acl web) or V(group web).
          - The expectation must hold for every listed source.
        type: list
        elements: str
        required: true
      to:
        description:
          - The targets of the connection. Each item is an IP address, V(outside), or the name of an instance, logical port, network, ACL or
            port group. A DNS name such as V(pg.db.ovn) stands for its NIC or listen address.
          - The listen address of a port forward or load balancer counts as reachable if all of its backends are reachable.
        type: list
        elements: str
        required: true
      protocol:
        description:
          - The protocol of the connection. Defaults to V(tcp) if O(expectations[].port) is set, and to V(icmp) (ping) otherwise.
        type: str
        choices:
          - tcp
          - udp
          - sctp
          - icmp
      port:
        description:
          - The destination port of the connection.
          - If the target is a NIC behind a port forward or load balancer, specify the port that the NIC receives the traffic on.
        type: int
      reachable:
        description:
          - Whether the sources must be able to reach the targets. With V(false), no source in O(expectations[].from) may reach any target
            in O(expectations[].to), not even in one direction. An outage does not count as a block.
        type: bool
        default: true
      only:
        description:
          - Whether the listed sources must be the only instances that can reach the targets.
        type: bool
        default: false
      direct:
        description:
          - Whether to test only the usual path between the assigned IP addresses when verifying that a connection is blocked.
          - By default, O(expectations[].reachable=false) and O(expectations[].only) also test indirect paths to the target, such as port
            forwards, load balancers, NAT rules, routed prefixes, link-local addresses, broadcast and multicast.
        type: bool
        default: false
"""
    REQUIRED: str


# A variant of the fragment in which the expectations option is required.
ModuleDocFragment.REQUIRED = ModuleDocFragment.DOCUMENTATION.replace("    type: list\n", "    type: list\n    required: true\n", 1)
