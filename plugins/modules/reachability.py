#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: reachability
short_description: Verify connectivity in OVN and explain why packets are dropped
version_added: 0.1.0
description:
  - Evaluates connectivity expectations against OVN's logical flows. The module sends no packets and changes nothing.
  - The module traces the first packet of each connection and its reply with C(ovn-trace), for IPv4 and IPv6. The trace covers ACLs, routes,
    peerings, NAT rules, forwards, every load balancer backend and every ECMP next hop.
  - If the flows allow a packet, the module checks the hosts on its path in the southbound database. Ports must be bound and up, gateways
    must be on a chassis with a bridge mapping for the uplink, and the chassis must share a transport zone.
  - An expectation that forbids a connection also covers forwards, load balancers, DNAT rules, routed prefixes, shared and link-local
    addresses, broadcast, multicast and detours through the router, unless it sets O(expectations[].direct=true).
  - A connection does not count as blocked if packets are delivered in one direction, if only an outage stops them, or if the trace cannot decide.
  - The task fails if an expectation is not met, and reports the cause, such as an ACL, a missing route or a port that is down.
  - The module works with any northbound database. Instances, networks and ACLs are identified by name if M(overlay.ovn.networks) created
    them.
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
      - Whether to ignore the current state of ports and hosts, and evaluate only the logical network configuration. With V(true), a port
        counts as up even if no interface is attached to it, and a load balancer backend even if its service does not answer.
    type: bool
    default: false
  fail_on_advisory:
    description:
      - Whether the task also fails for an unmet expectation that is marked RV(expectations[].advisory). With V(false), it only warns.
      - V(false) also marks an expectation that is unmet only because load balancer backends fail their health checks.
    type: bool
    default: true
    version_added: 0.5.0
  details:
    description:
      - Whether to return the resources, ports and logical flows on the path of each connection.
    type: bool
    default: false
  sb_connection:
    description:
      - The endpoints of the southbound database, which contains the logical flows.
      - If this option is not set, the comma-separated endpoints in the environment variable E(OVN_SB_DB) are used.
    type: list
    elements: str
    default: [unix:/var/run/ovn/ovnsb_db.sock]
notes:
  - The host that runs the task needs C(ovn-trace), and for ports with port security C(ovsdb-client) and C(ovsdb-server).
    To disregard failed health checks, it also needs C(ovn-northd). They are installed on every central host.
  - The databases do not show whether a host is running or whether its tunnels carry traffic. The C(explain) playbook also checks the hosts.
  - The module does not check the physical network beyond the uplinks, or firewalls on hosts and in instances. It assumes that the physical
    network routes all addresses that are not behind NAT, and delivers replies to NAT addresses. It does not check BGP announcements.
seealso:
  - module: overlay.ovn.networks
    description: Use O(overlay.ovn.networks#module:expectations) to verify connectivity before a change is applied.
"""

EXAMPLES = r"""
- name: Verify allowed and forbidden connections
  overlay.ovn.reachability:
    expectations:
      - {from: c1, to: www, port: 443}
      - {from: network web, to: network db, port: 5432, only: true}
      - {from: outside, to: 198.18.2.10, port: 80}
      - {from: network guests, to: network office, reachable: false}
"""

RETURN = r"""
expectations:
  description: The result of each connectivity check in O(expectations).
  returned: when all expectations could be evaluated
  type: list
  elements: dict
  contains:
    expectation:
      description: A human-readable summary of the expected connectivity.
      type: str
      sample: c1 reaches www (tcp port 443)
    met:
      description: Whether the actual connectivity matches the expected connectivity.
      type: bool
    advisory:
      description:
        - Whether the expectation fails only because UDP from source port 53 passes a low-level or stateless rule (CVE-2025-0650),
          or because a forbidden connection
          depends on something that OVN does not know, such as a router behind an external interface. See also O(fail_on_advisory).
      returned: if true
      type: bool
      version_added: 0.5.0
    checked:
      description: The number of connections that were checked for the expectation.
      type: int
    broken:
      description: Up to 20 connections that are unexpectedly allowed or unexpectedly blocked, each with the reason.
      type: list
      elements: str
      sample: ["c1 eth0 (10.10.1.10) does not reach www eth0 (10.10.1.20): ACL web drops the packet: outport == @overlay_acl_web"]
    connections:
      description: The details of up to 20 of the checked connections. Connections with an unexpected result are listed first.
      type: list
      elements: dict
      contains:
        from:
          description: The source of the connection.
          type: str
        to:
          description: The destination of the connection.
          type: str
        reached:
          description: Whether the connection can be established.
          type: bool
        reason:
          description: The reason why the connection fails.
          type: str
        via:
          description:
            - The indirect paths through which a connection that should be blocked still reaches its target. Examples are a port forward,
              a routed prefix and a link-local address. If the direct path is open too, the list also contains V(a direct connection).
          type: list
          elements: str
          sample: [forward 198.18.2.5 tcp port 2222]
        partial:
          description: Whether the connection works for some load balancer backends or ECMP next hops and fails for others.
          type: bool
        blocked_by_policy:
          description: Whether an ACL or a router policy blocks the connection.
          type: bool
        blocking_flow:
          description: The C(stage), C(priority) and C(match) of the logical flow with which an ACL or a router policy blocks the connection.
          returned: with O(details)
          type: dict
          version_added: 0.3.0
        uplink_source:
          description:
            - The source IP address that the connection has when it leaves OVN through an uplink, after any NAT. Empty if the packet stays
              inside OVN.
          returned: with O(details)
          type: str
        forwarded_to:
          description:
            - The destinations to which a forward, load balancer or NAT rule can send the connection. Each is an address, with the target
              port if the rule has one. Empty if the destination is not translated.
          returned: with O(details)
          type: list
          elements: str
          sample: ["10.10.1.20:8080"]
          version_added: 1.1.0
        remedy:
          description: The suggested action to make a failing connection work.
          type: str
        chassis:
          description: The chassis on the path of the connection.
          type: list
          elements: str
        entries:
          description: The configuration of the NICs, networks and ACLs on the path of the connection, as passed to M(overlay.ovn.networks).
          returned: with O(details)
          type: dict
        ports:
          description:
            - The NIC and gateway ports on the path of the connection, each with C(name), C(addresses), C(up), C(chassis) and
              C(requested_chassis). Gateway ports also have C(uplink).
          returned: with O(details)
          type: list
          elements: dict
        flows:
          description: The logical flows for ACLs, routes, router policies and NAT that the connection's first packet matched.
          returned: with O(details)
          type: list
          elements: str
        path:
          description: The networks and routers that the connection's first packet passed through.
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
