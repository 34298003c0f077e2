#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: reachability
short_description: Check who reaches whom in OVN, and say why not
version_added: 0.1.0
description:
  - Judges expectations by the logical flows that OVN made of the northbound database. It sends no packet, and changes nothing.
  - It follows the first packet of each connection with C(ovn-trace), in both address families, and the answer to it. ACLs, routes, peers,
    translations, forwards and every backend of load balancers count.
  - Where the flows let a packet pass, the southbound database is asked for the hosts on its way. Ports have to be bound and up, gateways
    to be on a chassis that has a bridge mapping for the uplink, and chassis to share a transport zone.
  - It fails when an expectation is not met, and names the ACL, the missing route or the port that is down.
  - Works with any northbound database, whoever filled it. Instances, networks and ACLs are known by name where
    M(overlay.ovn.networks) made them.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes.info
  - overlay.ovn.attributes.northbound_group
  - overlay.ovn.expectations.required
  - overlay.ovn.northbound
options:
  ignore_down:
    description:
      - Whether ports that nothing is attached to are taken for up, and hosts are not looked at.
    type: bool
    default: false
  details:
    description:
      - Whether each connection is told with the entries, ports and flows that it rests on.
    type: bool
    default: false
  sb_connection:
    description:
      - Where the southbound database listens, which has the logical flows.
      - If not given, the environment variable E(OVN_SB_DB) is used; there, separate endpoints by commas.
    type: list
    elements: str
    default: [unix:/var/run/ovn/ovnsb_db.sock]
notes:
  - The host that the task runs on needs C(ovn-trace), which every central host has.
  - Whether a host is alive, and its tunnels carry packets, no database knows. The playbook C(explain) asks the hosts, too.
  - What is beyond the uplinks is not looked at, nor firewalls on the hosts or in the instances. The outside is taken to route to all
    addresses that a network does not hide, and answers to what was translated to come back.
seealso:
  - module: overlay.ovn.networks
    description: With O(overlay.ovn.networks#module:expectations) a change is judged before it is made.
"""

EXAMPLES = r"""
- name: Who reaches whom
  overlay.ovn.reachability:
    expectations:
      - {from: c1, to: www, port: 443}
      - {from: network web, to: network db, port: 5432, only: true}
      - {from: outside, to: 198.18.2.10, port: 80}
      - {from: network guests, to: network office, reachable: false}
"""

RETURN = r"""
expectations:
  description: What became of each expectation.
  returned: when all of them could be judged
  type: list
  elements: dict
  contains:
    expectation:
      description: The expectation as a sentence.
      type: str
      sample: c1 reaches www (tcp port 443)
    met:
      description: Whether it is so.
      type: bool
    checked:
      description: How many connections it speaks of.
      type: int
    broken:
      description: The connections that are not as expected, 20 at most, each with the reason.
      type: list
      elements: str
      sample: ["c1 eth0 (10.10.1.10) does not reach www eth0 (10.10.1.20): ACL web drops it: outport == @overlay_acl_web"]
    connections:
      description: The first 20 connections, those that are not as expected before all others.
      type: list
      elements: dict
      contains:
        from:
          description: Who begins it.
          type: str
        to:
          description: Who is spoken to.
          type: str
        reached:
          description: Whether it comes about.
          type: bool
        reason:
          description: Why not.
          type: str
        via:
          description:
            - The forwards, load balancers, NAT rules and routed prefixes through which a forbidden connection reaches its target.
          type: list
          elements: str
          sample: [forward 198.18.2.5 tcp port 2222]
        partial:
          description: Whether the connection works for some load balancer backends or ECMP next hops and fails for others.
          type: bool
        blocked_by_policy:
          description: Whether an ACL or a router policy blocks the connection.
          type: bool
        uplink_source:
          description: The source address with which the first packet leaves through an uplink. Empty if the packet stays inside OVN.
          returned: with O(details)
          type: str
        remedy:
          description: What to do so that it does.
          type: str
        chassis:
          description: The chassis on its way.
          type: list
          elements: str
        entries:
          description: The NICs, networks and ACLs on its way, as they were given to M(overlay.ovn.networks).
          returned: with O(details)
          type: dict
        ports:
          description:
            - The ports of NICs and gateways on its way, each with C(name), C(addresses), C(up), C(chassis), C(requested_chassis) and,
              of a gateway, C(uplink).
          returned: with O(details)
          type: list
          elements: dict
        flows:
          description: The logical flows of ACLs, routes, policies and translations that its first packet met.
          returned: with O(details)
          type: list
          elements: str
        path:
          description: The networks and routers that its first packet met.
          type: list
          elements: str
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.reachability import ARGUMENTS, run_reachability

TASK = Task(ARGUMENTS, run_reachability)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
