#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: ovs_patch
short_description: Connect two Open vSwitch bridges with patch ports
version_added: 0.1.0
description:
  - Creates or deletes a pair of patch ports, one on each bridge, in one transaction. Packets that enter one port leave through the other.
  - If only one port of the pair exists, the missing port is created.
  - A second path between the same two bridges forms a loop and requires a spanning tree protocol.
  - Do not use this module between the integration bridge and mapped bridges, because ovn-controller creates those patch ports itself.
requirements:
  - ovsdbapp (Python library), to wait until changes are applied
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.open_vswitch_group
  - overlay.ovn.state
  - overlay.ovn.open_vswitch
  - overlay.ovn.open_vswitch.owner
options:
  name:
    description:
      - The name of the first of the two patch ports that connect the bridges. The port is created on the bridge set in O(bridge).
    type: str
    required: true
  bridge:
    description:
      - The bridge at one end of the patch connection. With O(state=absent), the port O(name) is deleted only if it is on this bridge.
    type: str
    required: true
  peer:
    description:
      - The name of the second of the two patch ports that connect the bridges. The port is created on the bridge set in O(peer_bridge).
    type: str
    required: true
  peer_bridge:
    description:
      - The bridge at the peer end of the patch connection. With O(state=absent), the port O(peer) is deleted only if it is on this bridge.
    type: str
    required: true
  require_bridge:
    description:
      - Whether a missing bridge is also an error in check mode. By default, check mode warns and assumes that an earlier task creates it.
    type: bool
    default: false
    version_added: 0.5.0
seealso:
  - module: overlay.ovn.ovs_port
  - module: overlay.ovn.ovs_bridge
  - name: ovs-vswitchd.conf.db(5), Interface
    description: Reference for the Open vSwitch database table and its columns.
    link: https://www.openvswitch.org/support/dist-docs/ovs-vswitchd.conf.db.5.html
"""

EXAMPLES = r"""
- name: Connect the bridges br-ex and br-dc
  overlay.ovn.ovs_patch:
    name: ex-to-dc
    bridge: br-ex
    peer: dc-to-ex
    peer_bridge: br-dc

- name: Disconnect the bridges br-ex and br-dc
  overlay.ovn.ovs_patch:
    name: ex-to-dc
    bridge: br-ex
    peer: dc-to-ex
    peer_bridge: br-dc
    state: absent
"""

RETURN = r"""
commands:
  description: The equivalent C(ovs-vsctl) commands for the change. Empty if nothing changes.
  returned: unless O(report_rows=0)
  type: list
  elements: str
  sample: ["ovs-vsctl \\", "  -- set Interface 7d0c type=patch options:peer=dc-to-ex"]
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample: [{"before_header": "Port ex-to-dc", "after_header": "Port ex-to-dc", "before": {}, "after": {"name": "ex-to-dc"}}]
plan:
  description:
    - Summary of the database rows that the task creates (C(add)), updates (C(change)) and deletes (C(destroy)). In check mode, it shows
      what would change.
    - The key C(kinds) counts the changes for each type of object. The key C(names) lists the names of the affected objects, up to 20 for
      each action. The key C(text) is a one-line summary.
  returned: success
  type: dict
  sample:
    add: 1
    change: 0
    destroy: 0
    kinds: {Port: {add: 1}}
    names: {add: ["Port ex-to-dc"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Port ex-to-dc)."
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host.patches import ARGUMENTS, run_patch

TASK = Task(ARGUMENTS, run_patch)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
