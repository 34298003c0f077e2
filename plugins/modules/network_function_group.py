#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: network_function_group
short_description: Manage a group of OVN network functions
version_added: 0.1.0
description:
  - Creates, updates or deletes a network function group in the C(Network_Function_Group) table of the OVN northbound database. Requires OVN
    26.03 or later.
  - The network function group is identified by its name. An ACL that references the group redirects matching traffic through one healthy
    network function of the group.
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
options:
  name:
    description:
      - The name of the network function group.
    type: str
    required: true
  id:
    description:
      - The unique numeric ID of the network function group, from V(1) to V(255). Required when creating the network function group.
    type: int
  mode:
    description:
      - The forwarding mode of the network function group. OVN supports only V(inline), in which traffic passes through the function.
        Required when creating the group.
    type: str
    choices:
      - inline
  fallback:
    description:
      - The behaviour when no network function in the group is healthy. V(fail-close) drops the traffic, and V(fail-open) lets the traffic
        bypass the functions.
      - OVN's default is V(fail-close).
    type: str
    choices:
      - fail-open
      - fail-close
  network_function:
    description:
      - The names of the network functions in the group. The list replaces the existing list unless O(append=true).
    type: list
    elements: str
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the network function group.
      - Unlisted keys are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
seealso:
  - module: overlay.ovn.acl
  - module: overlay.ovn.network_function
  - name: ovn-nb(5), Network_Function_Group
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Register a firewall with two ports as a network function
  overlay.ovn.network_function:
    name: firewall1
    id: 1
    inport: c1-eth0
    outport: c2-eth0

- name: Create a network function group that contains the firewall
  overlay.ovn.network_function_group:
    name: firewalls
    id: 1
    mode: inline
    network_function: [firewall1]
    fallback: fail-close

- name: Redirect HTTP traffic for the web servers through the firewall
  overlay.ovn.acl:
    port_group: web
    direction: to-lport
    priority: 1000
    match: outport == @web && tcp.dst == 80
    action: allow-related
    network_function_group: firewalls

- name: Stop redirecting HTTP traffic through the firewall
  overlay.ovn.acl:
    port_group: web
    direction: to-lport
    priority: 1000
    match: outport == @web && tcp.dst == 80
    network_function_group: ""

- name: Delete the group and keep its network functions
  overlay.ovn.network_function_group:
    name: firewalls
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
    - "  -- set Network_Function_Group 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 fallback=fail-open"
diff:
  description: The before and after values of each changed database row. Check mode returns the same value.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: Network_Function_Group firewalls
      after_header: Network_Function_Group firewalls
      before: {fallback: fail-close}
      after: {fallback: fail-open}
plan:
  description:
    - Summary of the database rows that the task creates (C(add)), updates (C(change)) and deletes (C(destroy)). Check mode returns the same
      value.
    - The key C(kinds) counts the changes by table. The key C(names) lists up to 20 row names for each of the three actions. The key C(text)
      is a one-line summary.
  returned: success
  type: dict
  sample:
    add: 1
    change: 0
    destroy: 0
    kinds: {Network_Function_Group: {add: 1}}
    names: {add: ["Network_Function_Group firewalls"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Network_Function_Group firewalls)."
previous:
  description:
    - The configuration from before the change. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology)
      option of M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import NETWORK_FUNCTION_GROUP
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(NETWORK_FUNCTION_GROUP)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
