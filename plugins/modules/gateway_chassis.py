#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: gateway_chassis
short_description: Manage a gateway chassis of an OVN logical router port
version_added: 0.1.0
description:
  - Creates, updates or deletes a gateway chassis in the C(Gateway_Chassis) table of the OVN northbound database.
  - A logical router port with at least one gateway chassis is a distributed gateway port. The available chassis with the highest
    O(priority) handles the traffic of the port.
  - OVN recommends HA chassis groups instead, because many ports can share one group. See M(overlay.ovn.ha_chassis_group). A port that has
    both gateway chassis and an HA chassis group uses the group, so you can migrate without downtime.
  - A gateway chassis is identified by O(router_port) and O(chassis_name). The module derives the unique C(name) of the row from these
    options, as C(ovn-nbctl lrp-set-gateway-chassis) does.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.northbound_group
  - overlay.ovn.state
  - overlay.ovn.replace
  - overlay.ovn.northbound
  - overlay.ovn.northbound.owner
  - overlay.ovn.previous
  - overlay.ovn.wait
options:
  router_port:
    description:
      - The name of the logical router port for which the chassis is a gateway.
    type: str
    required: true
  chassis_name:
    description:
      - The name of the chassis, which is its Open vSwitch C(system-id).
    type: str
    required: true
  priority:
    description:
      - The failover priority of the gateway chassis, from V(0) (OVN's default) to V(32767). The available chassis with the highest priority
        is the active gateway of the port.
    type: int
  options:
    description:
      - Key-value pairs to store in the C(options) column of the gateway chassis. OVN reserves the column for future use and currently
        ignores it.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the gateway chassis.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
seealso:
  - module: overlay.ovn.logical_router_port
  - module: overlay.ovn.ha_chassis_group
  - name: ovn-nb(5), Gateway_Chassis
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Make host1 the preferred gateway of the uplink port
  overlay.ovn.gateway_chassis:
    router_port: r0-uplink
    chassis_name: host1
    priority: 20

- name: Add host2 as a standby gateway
  overlay.ovn.gateway_chassis:
    router_port: r0-uplink
    chassis_name: host2
    priority: 10

- name: Remove host1 from the gateways of the uplink port
  overlay.ovn.gateway_chassis:
    router_port: r0-uplink
    chassis_name: host1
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
    - "  -- set Gateway_Chassis 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 priority=20"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: Gateway_Chassis host1
      after_header: Gateway_Chassis host1
      before: {priority: 0}
      after: {priority: 20}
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
    kinds: {Gateway_Chassis: {add: 1}}
    names: {add: ["Gateway_Chassis host1"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Gateway_Chassis host1)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import GATEWAY_CHASSIS
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(GATEWAY_CHASSIS)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
