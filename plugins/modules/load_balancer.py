#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: load_balancer
short_description: Manage an OVN load balancer
version_added: 0.1.0
description:
  - Creates, updates or deletes a load balancer in the C(Load_Balancer) table of the OVN northbound database.
  - The load balancer is identified by its name. OVN allows duplicate names, so if more than one load balancer has the name, the task fails
    and lists their UUIDs.
  - A load balancer takes effect when it is attached to a logical switch or logical router, directly or through a load balancer group.
  - To monitor the backends, use M(overlay.ovn.load_balancer_health_check).
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.northbound_group
  - overlay.ovn.state
  - overlay.ovn.replace
  - overlay.ovn.northbound
  - overlay.ovn.northbound.owner
  - overlay.ovn.previous
  - overlay.ovn.wait
options:
  name:
    description:
      - The name of the load balancer.
    type: str
    required: true
  vips:
    description:
      - A dictionary that maps each virtual IP address (VIP) of the load balancer to its backends.
      - Each key is an IP address with an optional port, such as V(198.18.0.100), V(198.18.0.100:80), V(fd42::100) or V([fd42::100]:80). An
        IPv6 address with a port requires brackets.
      - Each value is a YAML list or a comma-separated string of backends, such as V(10.0.0.2:8080,10.0.0.3:8080) or V([fd42::2]:8080).
        Backends must use the address family of the VIP, and must have a port if and only if the VIP has one. An empty string means no
        backends.
      - If V(template) is enabled in O(options), VIPs and backends can contain template variables, such as V(^VIP:^PORT) and
        V(^BACKEND1:8080,^BACKEND2:8080). Define the variables with M(overlay.ovn.chassis_template_var). The module warns about a variable
        that no chassis defines.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
  protocol:
    description:
      - The transport protocol of the load balancer, for virtual IP addresses that have a port. OVN's default is V(tcp).
    type: str
    choices:
      - tcp
      - udp
      - sctp
  ip_port_mappings:
    description:
      - A dictionary that tells OVN which logical switch port each backend is on, and which source address to send health check probes from.
      - Each key is a backend IP address, and each value has the form V(PORT:ADDRESS), where C(PORT) is the name of the switch port and
        C(ADDRESS) is the source address. Put IPv6 addresses in brackets, as in the key V([fd42::2]) and the value V(c1-eth0:[fd42::1]).
      - The source address must be an unused address in the backend's subnet, or the address of the router port on the same switch.
      - For a backend in another availability zone, use V(PORT:ADDRESS:ZONE) (OVN 26.03 or later).
      - The mappings are required for health checks and for V(distributed) in O(options). A distributed load balancer without health checks
        needs only V(PORT) as the value.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
  selection_fields:
    description:
      - The packet fields that are hashed to select the backend for a connection. The list replaces the existing list. If no fields are set,
        Open vSwitch uses its own hash, which is faster.
      - V(ipv6_src) and V(ipv6_dst) require OVN 25.03 or later.
    type: list
    elements: str
    choices:
      - eth_src
      - eth_dst
      - ip_src
      - ip_dst
      - ipv6_src
      - ipv6_dst
      - tp_src
      - tp_dst
  options:
    description:
      - Additional settings for the load balancer, stored in its C(options) column.
      - V(reject) (boolean, default V(false)) answers with a TCP reset or an ICMP error if a virtual IP address (VIP) has no backends.
      - V(event) (boolean, default V(false)) raises a controller event for packets to a VIP without backends. Mutually exclusive with
        V(reject).
      - V(hairpin_snat_ip) sets the source address of packets that are load-balanced back to their sender. Use one IPv4 address, one IPv6
        address, or one of each separated by a space. The default is the VIP.
      - V(skip_snat) (boolean, default V(false)) exempts the load balancer from the router's C(lb_force_snat_ip) option.
      - V(add_route) (boolean, default V(false)) lets neighbouring logical routers reach the VIPs without static routes or ARP.
      - V(neighbor_responder) selects the VIPs for which routers answer ARP and neighbour discovery requests. Use V(all), V(none) or
        V(reachable) (the default, meaning VIPs in a subnet of the router). Template load balancers default to V(none) and do not support
        V(reachable).
      - V(affinity_timeout) sends a client to the same backend for V(1) to V(65535) seconds, and is disabled by default. B(It defeats health
        checks), because a client stays with a backend that has failed or is drained. O(selection_fields) gives affinity without that fault.
      - V(template) (boolean, default V(false)) allows template variables in O(vips).
      - V(address-family) sets the IP version of the variables to V(ipv4) (the default) or V(ipv6).
      - V(ct_flush) (boolean, default V(false)) flushes the tracked connections of a backend when the backend is removed. Requires OVN 23.06
        or later.
      - V(use_stateless_nat) (boolean, default V(false)) uses stateless NAT on routers with multiple distributed gateway ports. Requires OVN
        25.03 or later.
      - V(distributed) (boolean, default V(false)) sends connections only to backends on the local chassis. Requires O(ip_port_mappings) and
        OVN 26.03 or later.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the load balancer.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
seealso:
  - module: overlay.ovn.chassis_template_var
  - module: overlay.ovn.load_balancer_group
  - module: overlay.ovn.load_balancer_health_check
  - module: overlay.ovn.logical_router
  - module: overlay.ovn.logical_switch
  - name: ovn-nb(5), Load_Balancer
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Balance HTTP traffic across two web servers
  overlay.ovn.load_balancer:
    name: web
    protocol: tcp
    vips:
      "198.18.0.100:80": 10.0.0.2:8080,10.0.0.3:8080
      "[fd42::100]:80": "[fd42:1::2]:8080,[fd42:1::3]:8080"
    options:
      reject: true

- name: Send all connections of an IPv4 client to the same backend
  overlay.ovn.load_balancer:
    name: web
    selection_fields: [ip_src]

- name: Delete one virtual IP address from the load balancer
  overlay.ovn.load_balancer:
    name: web
    vips:
      "[fd42::100]:80": null

- name: Create a template load balancer with per-chassis addresses and backends
  overlay.ovn.load_balancer:
    name: node-port
    vips:
      "^NODE_IP:30080": ^WEB_BACKENDS
    options:
      template: true
      address-family: ipv4

- name: Delete the load balancer and its health checks
  overlay.ovn.load_balancer:
    name: web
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
    - "  -- set Load_Balancer 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 options:affinity_timeout=600"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: Load_Balancer web
      after_header: Load_Balancer web
      before: {options: {}}
      after: {options: {affinity_timeout: "600"}}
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
    kinds: {Load_Balancer: {add: 1}}
    names: {add: ["Load_Balancer web"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Load_Balancer web)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import LOAD_BALANCER
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(LOAD_BALANCER)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
