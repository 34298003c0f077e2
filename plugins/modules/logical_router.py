#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: logical_router
short_description: Manage an OVN logical router
version_added: 0.1.0
description:
  - Creates, updates or deletes a logical router in the C(Logical_Router) table of the OVN northbound database.
  - The logical router is identified by its name. OVN allows duplicate names, so if more than one logical router has the name, the task
    fails and lists their UUIDs.
notes:
  - Before OVN 25.03.2 and 25.09.1, role-based access control (RBAC) in the southbound database prevents chassis from storing learned
    routes. To use TLS without RBAC, set C(ovn_rbac=false) in the inventory and run the C(overlay.ovn.site) playbook.
  - The module warns if you enable V(dynamic-routing) while RBAC blocks learned routes. This check requires O(sb_connection), unless the
    C(overlay.ovn.central) role manages the deployment.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.northbound_group
  - overlay.ovn.state
  - overlay.ovn.append
  - overlay.ovn.replace
  - overlay.ovn.northbound
  - overlay.ovn.northbound.owner
  - overlay.ovn.previous
  - overlay.ovn.wait
  - overlay.ovn.datapaths
options:
  name:
    description:
      - The name of the logical router.
    type: str
    required: true
  enabled:
    description:
      - Whether the logical router is administratively enabled and forwards packets. OVN's default is V(true).
    type: bool
  load_balancer:
    description:
      - The names of the load balancers to attach to the logical router. The list replaces the existing list unless O(append=true). An empty
        list detaches all load balancers.
    type: list
    elements: str
  load_balancer_group:
    description:
      - The names of the load balancer groups to attach to the logical router. The list replaces the existing list unless O(append=true). An
        empty list detaches all groups.
    type: list
    elements: str
  copp:
    description:
      - The name of the control plane protection (CoPP) policy that rate-limits packets from the logical router to ovn-controller. See
        M(overlay.ovn.copp).
      - Use an empty string to clear the value.
    type: str
  options:
    description:
      - Additional settings for the logical router, stored in its C(options) column.
      - V(chassis) makes the router a gateway router that is bound to the chassis with the given C(system-id). OVN then ignores the gateway
        chassis of the router's ports.
      - On a gateway router, V(dnat_force_snat_ip) and V(lb_force_snat_ip) set the source address of packets after DNAT and after load
        balancing, respectively. Use at most one IPv4 and one IPv6 address, separated by a space.
      - V(lb_force_snat_ip) also accepts V(router_ip).
      - V(snat-ct-zone) sets the connection tracking zone for SNAT, from V(0) to V(65535).
      - V(ct-zone-limit) limits the number of tracked connections, and V(0) means unlimited (OVN 24.09 or later).
      - V(ct-commit-all) tracks all connections on a router that uses stateful NAT (OVN 25.03 or later).
      - V(dynamic_neigh_routers) resolves the MAC addresses of neighbouring routers on demand instead of prepopulating them. If
        V(always_learn_from_arp_request) is V(false), the router learns new MAC bindings only from requests for its own addresses.
      - V(mac_binding_age_threshold) sets the lifetime of learned MAC bindings, as a number of seconds or as V(CIDR:SECONDS) items separated
        by semicolons.
      - V(disable_garp_rarp) disables gratuitous ARP and RARP announcements on the router's peer ports (OVN 26.03 or later).
      - V(mcast_relay) forwards multicast traffic between the switches connected to the router.
      - V(dynamic-routing) exchanges routes with routing daemons on the chassis (OVN 25.03 or later).
      - V(dynamic-routing-redistribute) selects the routes to advertise, as a comma-separated list of V(connected), V(connected-as-host),
        V(static), V(nat) and V(lb).
      - V(dynamic-routing-vrf-name) sets the VRF name.
      - V(dynamic-routing-redistribute-local-only) advertises a route only on the chassis that hosts the route's port (OVN 25.09 or later).
      - V(dynamic-routing-vrf-id) (integer) sets the routing table ID of the VRF (OVN 26.03 or later).
      - V(dynamic-routing-no-learning) (boolean) disables route learning (OVN 26.03 or later).
      - V(dynamic-routing-v4-prefix-nexthop) and V(dynamic-routing-v6-prefix-nexthop) set the next-hop address of advertised IPv4 and IPv6
        routes (OVN 26.03 or later).
      - For OVN interconnection, V(ic-route-filter-adv) and V(ic-route-filter-learn) list the comma-separated prefixes that may be
        advertised and learned (OVN 25.09 or later).
      - V(ic-route-deny-adv) and V(ic-route-deny-learn) list the prefixes to exclude (OVN 26.03 or later).
      - V(requested-tnl-key) requests a specific tunnel key for the router, from V(1) to V(16777215).
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the logical router.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
seealso:
  - module: overlay.ovn.logical_router_port
  - module: overlay.ovn.static_route
  - module: overlay.ovn.nat
  - module: overlay.ovn.router_policy
  - name: ovn-nb(5), Logical_Router
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create a distributed router
  overlay.ovn.logical_router:
    name: r0
    options:
      always_learn_from_arp_request: false
      dynamic_neigh_routers: true

- name: Create a gateway router on host1
  overlay.ovn.logical_router:
    name: gw0
    options:
      chassis: host1

- name: Delete the router with its ports, routes, policies and NAT rules
  overlay.ovn.logical_router:
    name: r0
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
    - "  -- --id=4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 create Logical_Router 'name=\"r0\"'"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: Logical_Router r0
      after_header: Logical_Router r0
      before: {}
      after: {name: r0}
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
    kinds: {Logical_Router: {add: 1}}
    names: {add: ["Logical_Router r0"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Logical_Router r0)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import LOGICAL_ROUTER
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(LOGICAL_ROUTER)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
