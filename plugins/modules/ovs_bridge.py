#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: ovs_bridge
short_description: Manage an Open vSwitch bridge
version_added: 0.1.0
description:
  - Creates, updates or deletes an Open vSwitch bridge and its local port.
  - The other ports of the bridge are not modified. O(state=absent) deletes the bridge with all its ports.
  - The task fails if another host interface, such as a Linux bridge, has the same name, because Open vSwitch could not create the bridge.
  - Open vSwitch fake bridges (VLAN bridges) are not supported and cause an error, even with O(state=absent).
requirements:
  - ovsdbapp (Python library), to wait until changes are applied
  - pyroute2 (Python library), if a host interface already has the name of a new bridge
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.open_vswitch_group
  - overlay.ovn.state
  - overlay.ovn.replace
  - overlay.ovn.open_vswitch
  - overlay.ovn.open_vswitch.owner
options:
  name:
    description:
      - The name of the bridge, up to 15 characters.
    type: str
    required: true
  datapath_type:
    description:
      - The datapath of the bridge, V(system) for the kernel or V(netdev) for userspace. An empty string means V(system).
    type: str
    choices:
      - ''
      - system
      - netdev
  fail_mode:
    description:
      - The behavior of the bridge without an OpenFlow controller. With V(standalone), it acts as a learning switch. With V(secure), it
        drops packets that match no existing flow.
    type: str
    choices:
      - standalone
      - secure
  mcast_snooping_enable:
    description:
      - Whether to enable multicast snooping, which forwards multicast traffic only to ports that joined the group.
    type: bool
  stp_enable:
    description:
      - Whether to enable the Spanning Tree Protocol (STP) on the bridge.
    type: bool
  rstp_enable:
    description:
      - Whether to enable the Rapid Spanning Tree Protocol (RSTP) on the bridge.
    type: bool
  protocols:
    description:
      - The OpenFlow versions to enable on the bridge, such as V(OpenFlow15).
    type: list
    elements: str
  other_config:
    description:
      - Additional bridge settings, such as V(hwaddr) or V(disable-in-band).
      - By default, keys that are not listed keep their values. Set a key to null to delete it.
    type: dict
  external_ids:
    description:
      - Custom key-value metadata for the bridge.
      - By default, keys that are not listed keep their values. Set a key to null to delete it.
    type: dict
  unset:
    description:
      - A list of this module's options to reset to their Open vSwitch defaults. An option that you only omit from the task keeps its
        current value.
    type: list
    elements: str
    choices:
      - datapath_type
      - fail_mode
      - protocols
seealso:
  - module: overlay.ovn.ovs_port
  - module: overlay.ovn.bridge_mapping
  - name: ovs-vswitchd.conf.db(5), Bridge
    description: Reference for the Open vSwitch database table and its columns.
    link: https://www.openvswitch.org/support/dist-docs/ovs-vswitchd.conf.db.5.html
"""

EXAMPLES = r"""
- name: Create a bridge for a provider network
  overlay.ovn.ovs_bridge:
    name: br-ex
    fail_mode: standalone
    external_ids:
      purpose: provider network

- name: Delete a bridge and its ports
  overlay.ovn.ovs_bridge:
    name: br-ex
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
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host.bridges import BRIDGE_ARGUMENTS, run_bridge

TASK = Task(BRIDGE_ARGUMENTS, run_bridge)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
