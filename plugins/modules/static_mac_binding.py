#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: static_mac_binding
short_description: Manage a static MAC binding of an OVN logical router port
version_added: 0.1.0
description:
  - Creates, updates or deletes a static MAC binding in the C(Static_MAC_Binding) table of the OVN northbound database.
  - A static MAC binding gives a router the MAC address of a neighbour, so that the router does not need ARP or IPv6 neighbour discovery.
  - A static MAC binding is identified by O(logical_port) and O(ip). The table has no C(external_ids) column, so O(owner) is not recorded.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.northbound_group
  - overlay.ovn.state
  - overlay.ovn.northbound
  - overlay.ovn.northbound.owner
  - overlay.ovn.previous
  - overlay.ovn.wait
options:
  logical_port:
    description:
      - The name of the logical router port through which the neighbour is reached.
    type: str
    required: true
  ip:
    description:
      - The IP address of the neighbour to bind to a MAC address.
    type: str
    required: true
  mac:
    description:
      - The MAC address of the neighbour. Required when creating the static MAC binding.
    type: str
  override_dynamic_mac:
    description:
      - Whether the static MAC binding takes precedence over a dynamically learned binding. OVN's default is V(false).
    type: bool
seealso:
  - module: overlay.ovn.logical_router_port
  - name: ovn-nb(5), Static_MAC_Binding
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Set the MAC address of an upstream router that does not answer ARP requests
  overlay.ovn.static_mac_binding:
    logical_port: r0-uplink
    ip: 198.18.1.1
    mac: 00:16:3e:00:0f:01
    override_dynamic_mac: true

- name: Delete the static MAC binding so that the router uses ARP again
  overlay.ovn.static_mac_binding:
    logical_port: r0-uplink
    ip: 198.18.1.1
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
    - "  -- set Static_MAC_Binding 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 'mac=\"00:16:3e:00:0f:01\"'"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: Static_MAC_Binding r0-uplink 198.18.1.1
      after_header: Static_MAC_Binding r0-uplink 198.18.1.1
      before: {mac: "00:16:3e:00:0f:02"}
      after: {mac: "00:16:3e:00:0f:01"}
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
    kinds: {Static_MAC_Binding: {add: 1}}
    names: {add: ["Static_MAC_Binding r0-uplink 198.18.1.1"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Static_MAC_Binding r0-uplink 198.18.1.1)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import STATIC_MAC_BINDING
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(STATIC_MAC_BINDING)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
