# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Twin of EXPECTATIONS in module_utils/tasks/reachability.py."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  expectations:
    description:
      - Who shall reach whom, and who shall not.
    type: list
    elements: dict
    suboptions:
      from:
        description:
          - Who begins the connection. The name of an instance, of a network, an ACL or a port group, which stand for all NICs in them,
            of a port, or an IP address. V(outside) is everybody behind the uplinks.
          - Where a name has several meanings, say which one it is, as in V(network web), V(acl web) or V(group web).
          - Of several, each is meant.
        type: list
        elements: str
        required: true
      to:
        description:
          - Who is to be reached, in the same words. The address of a forward or a load balancer is reached when all who serve behind it are.
        type: list
        elements: str
        required: true
      protocol:
        description:
          - The protocol. V(tcp) by default where there is a O(expectations[].port), else V(icmp), which is a ping.
        type: str
        choices:
          - tcp
          - udp
          - sctp
          - icmp
      port:
        description:
          - The destination port. If the target is a NIC, this is the port on the NIC, after any port mapping of a forward or load balancer.
        type: int
      reachable:
        description:
          - Whether they are reached. With V(false), nobody in O(expectations[].from) may reach anybody in O(expectations[].to).
        type: bool
        default: true
      only:
        description:
          - Whether all other instances must not reach them.
        type: bool
        default: false
      direct:
        description:
          - Check forbidden connections only against the target's own addresses.
          - By default, O(expectations[].reachable=false) and O(expectations[].only) also check every forward, load balancer, NAT rule and
            routed prefix that leads to the target.
        type: bool
        default: false
"""
    REQUIRED: str


# The same where there is nothing to do without them.
ModuleDocFragment.REQUIRED = ModuleDocFragment.DOCUMENTATION.replace("    type: list\n", "    type: list\n    required: true\n", 1)
