#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: forwarding_group
short_description: Manage a forwarding group of an OVN logical switch
version_added: 0.1.0
description:
  - Creates, updates or deletes a forwarding group in the C(Forwarding_Group) table of the OVN northbound database.
  - A forwarding group has a virtual IP and MAC address. The logical switch balances traffic for that address across the ports of the group.
  - A forwarding group is identified by its name within its logical switch. If the switch has several groups with the name, the task fails
    and lists them.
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
  switch:
    description:
      - The name of the logical switch that the forwarding group belongs to.
    type: str
    required: true
  name:
    description:
      - The name of the forwarding group. The name identifies the group and has no effect on traffic.
    type: str
    required: true
  vip:
    description:
      - The virtual IPv4 address of the forwarding group. The switch answers ARP requests for this address with O(vmac). Required when
        creating the forwarding group.
    type: str
  vmac:
    description:
      - The virtual MAC address of the forwarding group. Required when creating the forwarding group.
    type: str
  child_port:
    description:
      - The names of the logical switch ports across which the forwarding group balances traffic. The list replaces the existing list unless
        O(append=true). At least one port is required when creating the group.
      - OVN does not validate the port names, and cannot deliver traffic to a port that does not exist.
    type: list
    elements: str
  liveness:
    description:
      - Whether to skip unreachable ports of the forwarding group. A port on another chassis is unreachable while BFD reports that the
        tunnel to that chassis is down.
      - OVN's default is V(false).
    type: bool
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the forwarding group.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
seealso:
  - module: overlay.ovn.logical_switch
  - module: overlay.ovn.logical_switch_port
  - name: ovn-nb(5), Forwarding_Group
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Share a virtual IP address between two appliances
  overlay.ovn.forwarding_group:
    switch: sw0
    name: appliances
    vip: 10.0.0.50
    vmac: 00:16:3e:00:00:50
    child_port: [c1-eth0, c2-eth0]
    liveness: true

- name: Add a third port to the forwarding group
  overlay.ovn.forwarding_group:
    switch: sw0
    name: appliances
    child_port: [c3-eth0]
    append: true

- name: Delete the forwarding group
  overlay.ovn.forwarding_group:
    switch: sw0
    name: appliances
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
    - "  -- add Forwarding_Group 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 child_port '\"c3-eth0\"'"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: Forwarding_Group appliances
      after_header: Forwarding_Group appliances
      before: {child_port: [c1-eth0, c2-eth0]}
      after: {child_port: [c1-eth0, c2-eth0, c3-eth0]}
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
    kinds: {Forwarding_Group: {add: 1}}
    names: {add: ["Forwarding_Group appliances"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Forwarding_Group appliances)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import FORWARDING_GROUP
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(FORWARDING_GROUP)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
