#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: nat
short_description: Manage a NAT rule of an OVN logical router
version_added: 0.1.0
description:
  - Creates, updates or deletes a NAT rule in the C(NAT) table of the OVN northbound database.
  - A NAT rule is identified within its router by O(type), O(external_ip), O(logical_ip) and O(external_port_range), or by O(id).
  - Without O(id), changing O(external_ip) creates a second NAT rule, and the old rule stays active until you delete it.
  - Two NAT rules of the same type conflict if they have the same O(external_ip) (for V(snat), the same O(logical_ip)), unless they differ
    in O(match), O(gateway_port), O(allowed_ext_ips) or O(exempted_ext_ips). A conflict causes a warning, or an error with O(strict=true).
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
      - The name of the logical router that the NAT rule belongs to. The router must be a gateway router or have a distributed gateway port.
    type: str
    required: true
  type:
    description:
      - The type of NAT. V(snat) translates the source address of outgoing packets, V(dnat) translates the destination address of incoming
        packets, and V(dnat_and_snat) does both (a floating IP).
    type: str
    required: true
    choices:
      - snat
      - dnat
      - dnat_and_snat
  external_ip:
    description:
      - The external IPv4 or IPv6 address of the NAT rule.
    type: str
    required: true
  logical_ip:
    description:
      - The internal IP address of the NAT rule, in the same address family as O(external_ip). With O(type=snat), the value can be a subnet.
    type: str
    required: true
  external_port_range:
    description:
      - The source ports that NAT may assign to translated connections. Use a range (V(LOW-HIGH)) or a single port, between V(1) and
        V(65535).
      - The range does not filter traffic. V(dnat) and V(dnat_and_snat) rules always forward every port of O(external_ip). Setting a range
        on such a rule causes a warning, or an error with O(strict=true). To forward selected ports, use M(overlay.ovn.load_balancer).
    type: str
  external_mac:
    description:
      - The MAC address for the external IP address of a V(dnat_and_snat) rule. Set both O(external_mac) and O(logical_port) for distributed
        NAT, which runs on the chassis that hosts the instance.
      - Use an empty string to clear the value.
    type: str
  logical_port:
    description:
      - The name of the logical switch port that has the address O(logical_ip). Set it together with O(external_mac) to perform NAT on the
        chassis that hosts the port (distributed NAT).
      - Use an empty string to clear the value.
    type: str
  gateway_port:
    description:
      - The name of the distributed gateway port that the NAT rule applies to, if the router has several. The port must belong to O(router).
        By default, OVN uses the port whose subnet contains O(external_ip).
      - Use an empty string to clear the value.
    type: str
  allowed_ext_ips:
    description:
      - The name of an address set that restricts the NAT rule to certain remote addresses (destinations for V(snat), sources for V(dnat)).
        By default, the rule applies to all remote addresses.
      - Mutually exclusive with O(exempted_ext_ips), because OVN ignores a rule that has both. Use an empty string to clear the value.
    type: str
  exempted_ext_ips:
    description:
      - The name of an address set of remote addresses that are exempt from the NAT rule.
      - Mutually exclusive with O(allowed_ext_ips), because OVN ignores a rule that has both. Use an empty string to clear the value.
    type: str
  match:
    description:
      - An additional match expression that packets must satisfy for the NAT rule to apply. For the syntax, see the C(Logical_Flow) table in
        ovn-sb(5). Requires OVN 24.09 or later.
      - Use an empty string to clear the value.
    type: str
  priority:
    description:
      - The priority of the NAT rule, from V(0) to V(32767). The matching rule with the highest priority applies. Requires O(match) and OVN
        24.09 or later.
    type: int
  options:
    description:
      - Additional settings for the NAT rule, stored in its C(options) column.
      - If V(stateless) is V(true), a V(dnat_and_snat) rule works without connection tracking.
      - If V(add_route) is V(true), neighbouring logical routers get a route to the external address of a V(dnat) or V(dnat_and_snat) rule.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the NAT rule.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
seealso:
  - module: overlay.ovn.logical_router
  - module: overlay.ovn.logical_router_port
  - module: overlay.ovn.address_set
  - name: ovn-nb(5), NAT
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Apply SNAT to outgoing traffic from 10.0.0.0/24
  overlay.ovn.nat:
    router: r0
    type: snat
    external_ip: 198.18.1.100
    logical_ip: 10.0.0.0/24

- name: Create a floating IP with distributed NAT
  overlay.ovn.nat:
    router: r0
    type: dnat_and_snat
    external_ip: 198.18.1.120
    logical_ip: 10.0.0.11
    logical_port: c1-eth0
    external_mac: 00:16:3e:00:01:20

- name: Use a different SNAT address for traffic to partner networks
  overlay.ovn.nat:
    router: r0
    type: snat
    external_ip: 198.18.1.101
    logical_ip: 10.0.0.0/25
    allowed_ext_ips: partners

- name: Delete the floating IP
  overlay.ovn.nat:
    router: r0
    type: dnat_and_snat
    external_ip: 198.18.1.120
    logical_ip: 10.0.0.11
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
    - "  -- --id=4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 create NAT 'external_ip=\"198.18.1.100\"' 'logical_ip=\"10.0.0.0/24\"' 'type=\"snat\"' \\"
    - "  -- add Logical_Router 0b1f4c0e-5a53-5d0e-8d8e-6a9f2f3b7c21 nat 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: NAT snat 198.18.1.100 10.0.0.0/24
      after_header: NAT snat 198.18.1.100 10.0.0.0/24
      before: {}
      after: {external_ip: 198.18.1.100, logical_ip: 10.0.0.0/24, type: snat, parent: Logical_Router r0}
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
    kinds: {NAT: {add: 1}}
    names: {add: ["NAT snat 198.18.1.100 10.0.0.0/24"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add NAT snat 198.18.1.100 10.0.0.0/24)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import NAT
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(NAT)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
