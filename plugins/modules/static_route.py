#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: static_route
short_description: Manage a static route of an OVN logical router
version_added: 0.1.0
description:
  - Creates, updates or deletes a static route in the C(Logical_Router_Static_Route) table of the OVN northbound database.
  - A static route is identified within its router by O(ip_prefix), O(nexthop), O(route_table) and O(policy), or by O(id).
  - OVN balances traffic across routes with the same prefix and different next hops (ECMP). Give each ECMP route its own O(id) to avoid the
    warning that a new route looks like an edited copy of an existing one.
  - When a route is created or updated, the module checks that O(nexthop) is in a subnet of one of the router's ports. The check is not
    repeated when a router port is deleted.
notes:
  - In OVN 24.03 and later, role-based access control (RBAC) in the southbound database prevents BFD sessions on distributed gateway ports
    from being reported as up. To use TLS without RBAC, set C(ovn_rbac=false) in the inventory and run the C(overlay.ovn.site) playbook.
  - If the C(overlay.ovn.central) role manages the deployment, a task that adds a BFD session fails if RBAC would block the session. On
    other deployments, the module only warns, and needs O(sb_connection) to detect the problem.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.northbound_group
  - overlay.ovn.state
  - overlay.ovn.id
  - overlay.ovn.replace
  - overlay.ovn.northbound
  - overlay.ovn.northbound.owner
  - overlay.ovn.previous
  - overlay.ovn.wait
options:
  router:
    description:
      - The name of the logical router that the static route belongs to.
    type: str
    required: true
  ip_prefix:
    description:
      - The IP prefix that the route matches, such as V(0.0.0.0/0), V(fd42:1::/64) or a single IP address.
    type: str
    required: true
  nexthop:
    description:
      - The next-hop IP address of the route, or V(discard) to drop matching packets.
      - For a route without a next hop, use an empty string and set O(output_port).
    type: str
    required: true
  route_table:
    description:
      - The name of the routing table that contains the route. A named table applies only to packets from router ports that have the same
        V(route_table) in their options.
      - By default, the route is in the main routing table.
    type: str
  policy:
    description:
      - Whether the route matches O(ip_prefix) against the destination address (V(dst-ip), OVN's default) or the source address (V(src-ip))
        of a packet.
    type: str
    choices:
      - dst-ip
      - src-ip
  output_port:
    description:
      - The name of the logical router port through which matching packets leave. By default, OVN derives the port from O(nexthop).
      - Use an empty string to clear the value.
    type: str
  bfd:
    description:
      - The BFD session that monitors O(nexthop). See M(overlay.ovn.bfd). The route is inactive while the session is down. OVN ignores the
        session if its peer address differs from O(nexthop).
      - If the BFD session is deleted, the route remains and is no longer monitored.
      - Use an empty dictionary to detach the BFD session from the route.
    type: dict
    suboptions:
      logical_port:
        description:
          - The name of the logical router port that the BFD session runs on.
        type: str
      dst_ip:
        description:
          - The IP address of the peer that the BFD session monitors.
        type: str
  selection_fields:
    description:
      - The packet fields that are hashed to select one of several next hops for the same prefix (ECMP). The list replaces the existing
        list. Requires OVN 25.03 or later.
      - By default, Open vSwitch uses its own hash. V(tp_src) and V(tp_dst) are the TCP, UDP or SCTP ports, and imply V(ip_proto).
    type: list
    elements: str
    choices:
      - eth_src
      - eth_dst
      - ip_proto
      - ip_src
      - ip_dst
      - ipv6_src
      - ipv6_dst
      - tp_src
      - tp_dst
  options:
    description:
      - Additional settings for the static route, stored in its C(options) column.
      - If V(ecmp_symmetric_reply) is V(true), a gateway router sends replies through the next hop that the connection arrived from.
      - You do not need to set V(origin). The OVN interconnection daemon (ovn-ic) sets that key on the routes that it learns.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the static route.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
seealso:
  - module: overlay.ovn.logical_router
  - module: overlay.ovn.router_policy
  - module: overlay.ovn.bfd
  - name: ovn-nb(5), Logical_Router_Static_Route
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create the default route
  overlay.ovn.static_route:
    router: r0
    ip_prefix: 0.0.0.0/0
    nexthop: 198.18.1.1

- name: Route traffic from one subnet through a different gateway
  overlay.ovn.static_route:
    router: r0
    ip_prefix: 10.0.7.0/24
    nexthop: 198.18.2.1
    policy: src-ip

- name: Discard traffic to an unused address
  overlay.ovn.static_route:
    router: r0
    ip_prefix: 198.18.1.7
    nexthop: discard

- name: Delete the default route
  overlay.ovn.static_route:
    router: r0
    ip_prefix: 0.0.0.0/0
    nexthop: 198.18.1.1
    state: absent
"""

RETURN = r"""
commands:
  description: The equivalent C(ovn-nbctl) command for the change, with one line per operation. Empty if nothing changes.
  returned: unless O(report_rows=0)
  type: list
  elements: str
  sample:
    - "ovn-nbctl \\"
    - "  -- --id=4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 create Logical_Router_Static_Route 'ip_prefix=\"0.0.0.0/0\"' 'nexthop=\"198.18.1.1\"' \\"
    - "  -- add Logical_Router 0b1f4c0e-5a53-5d0e-8d8e-6a9f2f3b7c21 static_routes 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: Logical_Router_Static_Route 0.0.0.0/0 198.18.1.1
      after_header: Logical_Router_Static_Route 0.0.0.0/0 198.18.1.1
      before: {}
      after: {ip_prefix: 0.0.0.0/0, nexthop: 198.18.1.1, parent: Logical_Router r0}
plan:
  description:
    - Summary of the database rows that the task creates (C(add)), updates (C(change)) and deletes (C(destroy)). In check mode, it shows
      what would change.
    - The key C(kinds) counts the changes for each database table. The key C(names) lists the names of the affected objects, up to 20 for
      each action. The key C(text) is a one-line summary.
  returned: success
  type: dict
  sample:
    add: 1
    change: 0
    destroy: 0
    kinds: {Logical_Router_Static_Route: {add: 1}}
    names: {add: ["Logical_Router_Static_Route 0.0.0.0/0 198.18.1.1"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Logical_Router_Static_Route 0.0.0.0/0 198.18.1.1)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import STATIC_ROUTE
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(STATIC_ROUTE)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
