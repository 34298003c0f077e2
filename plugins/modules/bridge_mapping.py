#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: bridge_mapping
short_description: Map a physical network to an Open vSwitch bridge
version_added: 0.1.0
description:
  - Creates, updates or deletes one entry in the host's C(ovn-bridge-mappings) setting, which ovn-controller uses to connect the C(localnet)
    ports of a physical network to a bridge. Other mappings are not modified.
  - If the bridge does not exist or is an Open vSwitch fake bridge, the mapping is written with a warning.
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
  network:
    description:
      - The name of the physical network, as used in the C(network_name) option of a C(localnet) port.
    type: str
    required: true
  bridge:
    description:
      - The Open vSwitch bridge that connects the host to the physical network. Required with O(state=present).
      - With O(state=absent), the mapping is deleted only if it points to this bridge.
    type: str
  force:
    description:
      - Whether to overwrite the mapping if the physical network is already mapped to a different bridge. If V(false), the task fails in
        that case.
    type: bool
    default: false
seealso:
  - module: overlay.ovn.uplink
  - module: overlay.ovn.ovs_bridge
  - name: ovn-controller(8)
    description: Reference for the ovn-controller configuration keys.
    link: https://www.ovn.org/support/dist-docs/ovn-controller.8.html
"""

EXAMPLES = r"""
- name: Map physnet1 to the bridge br-ex
  overlay.ovn.bridge_mapping:
    network: physnet1
    bridge: br-ex

- name: Delete the bridge mapping for physnet1
  overlay.ovn.bridge_mapping:
    network: physnet1
    state: absent
"""

RETURN = r"""
commands:
  description: The equivalent shell commands for the change, such as C(ovs-vsctl) and C(ip). Empty if nothing changes.
  returned: unless O(report_rows=0)
  type: list
  elements: str
  sample: ["ovs-vsctl \\", "  -- set Bridge 7d0c 'fail_mode=\"secure\"'"]
diff:
  description: The before and after values of each changed database row and host interface. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample: [{"before_header": "Bridge br-ex", "after_header": "Bridge br-ex", "before": {}, "after": {"name": "br-ex"}}]
plan:
  description:
    - Summary of the database rows and host interfaces that the task creates (C(add)), updates (C(change)) and deletes (C(destroy)). In
      check mode, it shows what would change.
    - The key C(kinds) counts the changes for each type of object. The key C(names) lists the names of the affected objects, up to 20 for
      each action. The key C(text) is a one-line summary.
  returned: success
  type: dict
  sample:
    add: 1
    change: 0
    destroy: 0
    kinds: {Bridge: {add: 1}}
    names: {add: ["Bridge br-ex"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Bridge br-ex)."
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host.bridges import MAPPING_ARGUMENTS, MAPPING_RULES, run_mapping

TASK = Task(MAPPING_ARGUMENTS, run_mapping, MAPPING_RULES)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
