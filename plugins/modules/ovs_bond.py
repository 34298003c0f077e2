#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: ovs_bond
short_description: Manage an Open vSwitch bond
version_added: 0.1.0
description:
  - Creates, updates or deletes a bond, which is a bridge port with several member interfaces.
  - The bond has exactly the listed members. Changing the list does not recreate the port or the remaining members.
  - The task fails if a member does not exist on the host or belongs to another port.
  - Every run brings the member host interfaces up, because Open vSwitch does not. Interfaces are left up when they are removed from the
    bond or the bond is deleted.
  - To use a Linux kernel bond, add its interface with M(overlay.ovn.ovs_port) or M(overlay.ovn.uplink) instead.
requirements:
  - ovsdbapp (Python library), to wait until changes are applied
  - pyroute2 (Python library), to find the member interfaces and bring them up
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
      - The name of the bond, up to 15 characters. No host interface with this name is created.
    type: str
    required: true
  bridge:
    description:
      - The bridge that contains the bond. Required with O(state=present).
      - With O(state=absent), the bond is deleted only if it is on this bridge.
    type: str
  require_bridge:
    description:
      - Whether a missing bridge is also an error in check mode. By default, check mode warns and assumes that an earlier task creates it.
    type: bool
    default: false
    version_added: 0.5.0
  interfaces:
    description:
      - The member interfaces of the bond, at least two. Required with O(state=present).
      - A member must not have a routable IP address, and must not belong to a Linux bridge or bond. No macvlan or similar interface
        may be built on a member. List each interface only once, even if it has alternative names.
    type: list
    elements: str
  interface_type:
    description:
      - The Open vSwitch interface type of all bond members, such as V(dpdk). By default the members are existing host interfaces.
    type: str
  interface_options:
    description:
      - A dictionary that maps the name of each bond member to its Open vSwitch interface options, such as
        V({"dpdk0":{"dpdk-devargs":"0000:04:00.0"}}). For a DPDK device, put the PCI address in C(dpdk-devargs), not in the member name.
      - By default, keys that are not listed keep their values. Set a key to null to delete it.
    type: dict
  mtu_request:
    description:
      - The MTU that Open vSwitch sets on every member. It does not restore the previous MTU when a member leaves or this option is unset.
    type: int
    version_added: 0.5.0
  bond_mode:
    description:
      - The load balancing mode of the bond. The Open vSwitch default is V(active-backup).
      - V(active-backup) sends all traffic through one member. V(balance-slb) balances by MAC address and VLAN. V(balance-tcp) balances by
        flow and requires O(lacp), also on the physical switch.
    type: str
    choices:
      - active-backup
      - balance-slb
      - balance-tcp
  lacp:
    description:
      - The LACP mode of the bond. V(active) initiates negotiation, and V(passive) only responds. The Open vSwitch default is V(off).
      - If LACP negotiation fails, the bond carries no traffic unless C(lacp-fallback-ab) in O(other_config) is V(true).
    type: str
    choices:
      - active
      - passive
      - 'off'
  bond_updelay:
    description:
      - The time that a member's link must be up before the bond uses it, in milliseconds. The Open vSwitch default is V(0).
    type: int
  bond_downdelay:
    description:
      - The time that a member's link must be down before the bond stops using it, in milliseconds. The Open vSwitch default is V(0).
    type: int
  other_config:
    description:
      - Additional bond settings, such as V(lacp-time), V(lacp-fallback-ab) or V(bond-rebalance-interval).
      - By default, keys that are not listed keep their values. Set a key to null to delete it.
    type: dict
  external_ids:
    description:
      - Custom key-value metadata for the bond.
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
      - bond_mode
      - lacp
      - bond_updelay
      - bond_downdelay
      - mtu_request
seealso:
  - module: overlay.ovn.ovs_port
  - module: overlay.ovn.ovs_bridge
  - module: overlay.ovn.uplink
  - name: ovs-vswitchd.conf.db(5), Port
    description: Reference for the Open vSwitch database table and its columns.
    link: https://www.openvswitch.org/support/dist-docs/ovs-vswitchd.conf.db.5.html
"""

EXAMPLES = r"""
- name: Create an active-backup bond to two independent switches
  overlay.ovn.ovs_bond:
    bridge: br-ex
    name: bond0
    interfaces: [eth1, eth2]
    bond_mode: active-backup
    bond_updelay: 200

- name: Create an LACP bond with jumbo frames for some VLANs
  overlay.ovn.ovs_bond:
    bridge: br-ex
    name: bond0
    interfaces: [eth1, eth2]
    bond_mode: balance-tcp
    lacp: active
    mtu_request: 9000
    trunks: [10, 128-138]
    other_config:
      lacp-time: fast

- name: Create a bond of two DPDK interfaces
  overlay.ovn.ovs_bond:
    bridge: br-dpdk
    name: bond1
    interfaces: [dpdk0, dpdk1]
    interface_type: dpdk
    interface_options:
      dpdk0: {dpdk-devargs: "0000:04:00.0"}
      dpdk1: {dpdk-devargs: "0000:04:00.1"}
    bond_mode: balance-tcp
    lacp: active

- name: Delete a bond
  overlay.ovn.ovs_bond:
    name: bond0
    state: absent
"""

RETURN = r"""
commands:
  description: The equivalent shell commands for the change, such as C(ovs-vsctl) and C(ip). Empty if nothing changes.
  returned: unless O(report_rows=0)
  type: list
  elements: str
  sample: ["ovs-vsctl \\", "  -- set Port 7d0c lacp=active"]
diff:
  description: The before and after values of each changed database row and host interface. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample: [{"before_header": "Port bond0", "after_header": "Port bond0", "before": {"lacp": null}, "after": {"lacp": "active"}}]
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
    kinds: {Port: {add: 1}}
    names: {add: ["Port bond0"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Port bond0)."
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host.bonds import ARGUMENTS, RULES, run_bond

TASK = Task(ARGUMENTS, run_bond, RULES)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
