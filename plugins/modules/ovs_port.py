#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: ovs_port
short_description: Manage a port of an Open vSwitch bridge
version_added: 0.1.0
description:
  - Creates, updates or deletes an Open vSwitch port with a single interface of the same name.
  - For a port with several interfaces, use M(overlay.ovn.ovs_bond). For a pair of patch ports, use M(overlay.ovn.ovs_patch).
  - Adding a port that is already on another bridge, or deleting the local port of a bridge, is an error.
  - If the host interface does not exist yet, the port is created with a warning.
  - Every run brings the host interface up, because Open vSwitch does not. O(state=absent) leaves the interface up.
  - The module does not add a host interface that is in use. An interface is rejected if it has a routable IP address, belongs to a Linux
    bridge or bond, or is shared, for example with a macvlan interface.
requirements:
  - ovsdbapp (Python library), to wait until changes are applied
  - pyroute2 (Python library), if the port uses a host interface
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.open_vswitch_group
  - overlay.ovn.state
  - overlay.ovn.replace
  - overlay.ovn.ovs_vlans
  - overlay.ovn.open_vswitch
  - overlay.ovn.open_vswitch.owner
options:
  name:
    description:
      - The name of the port and its interface, up to 15 characters.
    type: str
    required: true
  bridge:
    description:
      - The bridge that contains the port. Required with O(state=present).
      - With O(state=absent), the port is deleted only if it is on this bridge.
    type: str
  type:
    description:
      - The Open vSwitch interface type, such as V(internal), V(patch) or V(geneve). An empty string means a regular host interface.
    type: str
    aliases: [interface_type]
  mac:
    description:
      - The MAC address of the interface. Open vSwitch applies it to internal interfaces only.
    type: str
  mtu_request:
    description:
      - The MTU that Open vSwitch sets on the interface.
      - Open vSwitch does not restore the previous MTU of a host interface when the port is deleted or this option is unset. Reset the MTU
        through the host's network configuration.
    type: int
  options:
    description:
      - Type-specific interface options, such as V(peer) for a patch port or V(remote_ip) for a tunnel.
      - By default, keys that are not listed keep their values. Set a key to null to delete it.
    type: dict
  interface_external_ids:
    description:
      - Key-value metadata for the interface. The key C(iface-id) names the OVN logical switch port to bind to the interface.
      - By default, keys that are not listed keep their values. Set a key to null to delete it.
    type: dict
  other_config:
    description:
      - Additional settings for the C(other_config) column of the port.
      - By default, keys that are not listed keep their values. Set a key to null to delete it.
    type: dict
  external_ids:
    description:
      - Custom key-value metadata for the port.
      - By default, keys that are not listed keep their values. Set a key to null to delete it.
    type: dict
  unset:
    description:
      - A list of this module's options to reset to their Open vSwitch defaults. An option that you only omit from the task keeps its
        current value.
    type: list
    elements: str
    choices:
      - tag
      - trunks
      - vlan_mode
      - mac
      - mtu_request
seealso:
  - module: overlay.ovn.ovs_bond
  - module: overlay.ovn.ovs_bridge
  - module: overlay.ovn.ovs_patch
  - module: overlay.ovn.nic
  - name: ovs-vswitchd.conf.db(5), Port
    description: Reference for the Open vSwitch database table and its columns.
    link: https://www.openvswitch.org/support/dist-docs/ovs-vswitchd.conf.db.5.html
"""

EXAMPLES = r"""
- name: Add eth1 as an access port on VLAN 100
  overlay.ovn.ovs_port:
    bridge: br-ex
    name: eth1
    tag: 100

- name: Create an internal port and bind it to an OVN logical port
  overlay.ovn.ovs_port:
    bridge: br-int
    name: probe0
    type: internal
    interface_external_ids:
      iface-id: probe-on-host1

- name: Remove eth1 from the bridge
  overlay.ovn.ovs_port:
    bridge: br-ex
    name: eth1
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
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host.bridges import PORT_ARGUMENTS, PORT_RULES, run_port

TASK = Task(PORT_ARGUMENTS, run_port, PORT_RULES)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
