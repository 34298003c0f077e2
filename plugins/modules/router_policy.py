#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: router_policy
short_description: Manage a routing policy of an OVN logical router
version_added: 0.1.0
description:
  - Creates, updates or deletes a routing policy in the C(Logical_Router_Policy) table of the OVN northbound database.
  - A routing policy is identified within its router by O(priority), O(match) and O(chain), or by O(id).
  - The module does not support the deprecated C(nexthop) column, because OVN ignores policies that use it. Use O(nexthops).
  - When a policy is created or updated, the module checks that O(nexthops) are in the subnets of the router's ports. The check is not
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
      - The name of the logical router that the routing policy belongs to.
    type: str
    required: true
  priority:
    description:
      - The priority of the routing policy, from V(0) to V(32767). The matching policy with the highest priority applies.
    type: int
    required: true
  match:
    description:
      - The match expression that selects the packets for the routing policy. For the syntax, see the C(Logical_Flow) table in ovn-sb(5).
    type: str
    required: true
  chain:
    description:
      - The name of the chain (a named group of policies) that the routing policy belongs to. Evaluation starts in the default, unnamed
        chain, and enters other chains through O(action=jump). Requires OVN 25.03 or later.
    type: str
  action:
    description:
      - The action for packets that match the routing policy. Required when creating the routing policy.
      - V(reroute) sends the packets to one of O(nexthops). V(jump) continues with the policies in O(jump_chain) (OVN 25.03 or later).
    type: str
    choices:
      - allow
      - drop
      - reroute
      - jump
  nexthops:
    description:
      - The next-hop IP addresses for O(action=reroute), either all IPv4 or all IPv6. Traffic is balanced across multiple next hops (ECMP).
        The list replaces the existing list.
    type: list
    elements: str
  output_port:
    description:
      - The name of the logical router port through which rerouted packets leave. Requires O(action=reroute), a single address in
        O(nexthops), and OVN 26.03 or later. By default, OVN derives the port from the next hop.
      - Use an empty string to clear the value.
    type: str
  bfd_sessions:
    description:
      - The BFD sessions that monitor the addresses in O(nexthops). See M(overlay.ovn.bfd). OVN does not use a next hop while its session is
        down. A session whose peer address is not in O(nexthops) is ignored. The list replaces the existing list. Requires OVN 24.03 or
        later.
    type: list
    elements: dict
    suboptions:
      logical_port:
        description:
          - The name of the logical router port that the BFD session runs on.
        type: str
      dst_ip:
        description:
          - The IP address of the peer that the BFD session monitors.
        type: str
  jump_chain:
    description:
      - The name of the policy chain to evaluate next, for O(action=jump). Requires OVN 25.03 or later.
      - Use an empty string to clear the value.
    type: str
  options:
    description:
      - Additional settings for the routing policy, stored in its C(options) column. With the actions V(allow) and V(reroute), V(pkt_mark)
        sets a packet mark from V(1) to V(4294967295), which is local to the chassis.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the routing policy.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
seealso:
  - module: overlay.ovn.logical_router
  - module: overlay.ovn.static_route
  - module: overlay.ovn.bfd
  - name: ovn-nb(5), Logical_Router_Policy
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Reroute traffic from one subnet through a firewall
  overlay.ovn.router_policy:
    router: r0
    priority: 500
    match: ip4.src == 10.0.7.0/24
    action: reroute
    nexthops: [10.0.0.254]

- name: Drop packets from instances with spoofed source addresses
  overlay.ovn.router_policy:
    router: r0
    priority: 400
    match: inport == "r0-sw0" && ip4.src != 10.0.0.0/24
    action: drop

- name: Delete the policy that reroutes traffic through the firewall
  overlay.ovn.router_policy:
    router: r0
    priority: 500
    match: ip4.src == 10.0.7.0/24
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
    - "  -- set Logical_Router_Policy 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 'action=\"drop\"' 'nexthops=[]'"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: Logical_Router_Policy 500 ip4.src == 10.0.7.0/24
      after_header: Logical_Router_Policy 500 ip4.src == 10.0.7.0/24
      before: {action: reroute, nexthops: [10.0.0.254]}
      after: {action: drop, nexthops: []}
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
    kinds: {Logical_Router_Policy: {add: 1}}
    names: {add: ["Logical_Router_Policy 500 ip4.src == 10.0.7.0/24"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Logical_Router_Policy 500 ip4.src == 10.0.7.0/24)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import ROUTER_POLICY
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(ROUTER_POLICY)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
