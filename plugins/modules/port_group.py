#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: port_group
short_description: Manage an OVN port group
version_added: 0.1.0
description:
  - Creates, updates or deletes a port group in the C(Port_Group) table of the OVN northbound database.
  - The port group is identified by its name. Match expressions reference the ports of the group as C(@NAME), and their IP addresses as
    C($NAME_ip4) and C($NAME_ip6).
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
      - The name of the port group. The name can contain only letters, digits, V(_) and V(.), and must not begin with a digit.
    type: str
    required: true
  ports:
    description:
      - The names of the logical switch ports in the port group. The list replaces the existing list unless O(append=true).
    type: list
    elements: str
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the port group.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
seealso:
  - module: overlay.ovn.acl
  - module: overlay.ovn.logical_switch_port
  - name: ovn-nb(5), Port_Group
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create a port group with exactly two ports
  overlay.ovn.port_group:
    name: web
    ports: [c1-eth0, c2-eth0]

- name: Add a port to the port group
  overlay.ovn.port_group:
    name: web
    ports: [c3-eth0]
    append: true

- name: Delete the port group and its ACLs
  overlay.ovn.port_group:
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
    - "  -- set Port_Group 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 'ports=[0b1f4c0e-5a53-5d0e-8d8e-6a9f2f3b7c21]'"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: Port_Group web
      after_header: Port_Group web
      before: {ports: []}
      after: {ports: [Logical_Switch_Port c1-eth0]}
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
    kinds: {Port_Group: {add: 1}}
    names: {add: ["Port_Group web"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Port_Group web)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import PORT_GROUP
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(PORT_GROUP)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
