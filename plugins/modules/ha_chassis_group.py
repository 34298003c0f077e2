#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: ha_chassis_group
short_description: Manage an OVN HA chassis group for gateway failover
version_added: 0.1.0
description:
  - Creates, updates or deletes a high availability (HA) chassis group and its members in the C(HA_Chassis_Group) and C(HA_Chassis) tables
    of the OVN northbound database.
  - The available chassis with the highest priority in the group is the active gateway. Groups and their members are identified by name.
  - Separate tasks can each add their own chassis to a group, because unlisted members are kept unless O(exact=true).
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.northbound_group
  - overlay.ovn.state
  - overlay.ovn.replace
  - overlay.ovn.previous
  - overlay.ovn.northbound
  - overlay.ovn.northbound.owner
  - overlay.ovn.wait
options:
  name:
    description:
      - The name of the HA chassis group.
    type: str
    required: true
  ha_chassis:
    description:
      - The members of the HA chassis group. Each item adds, updates or removes one chassis. Existing members that are not listed are kept
        unless O(exact=true).
    type: list
    elements: dict
    suboptions:
      chassis_name:
        description:
          - The name of the chassis, which is its Open vSwitch C(system-id).
        type: str
        required: true
      priority:
        description:
          - The failover priority of the chassis, from V(0) to V(32767). The available chassis with the highest priority is active. Required
            when adding the chassis to the group.
        type: int
      state:
        description:
          - Whether the chassis should be a member of the HA chassis group.
        type: str
        choices:
          - present
          - absent
        default: present
  exact:
    description:
      - Whether to remove members of the HA chassis group that are not listed in O(ha_chassis).
    type: bool
    default: false
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the HA chassis group.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
seealso:
  - module: overlay.ovn.logical_router_port
  - name: ovn-nb(5), HA_Chassis_Group
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create an HA chassis group with host1 as the preferred gateway
  overlay.ovn.ha_chassis_group:
    name: gateways
    ha_chassis:
      - chassis_name: host1
        priority: 20
      - chassis_name: host2
        priority: 10

- name: Remove host1 from the HA chassis group
  overlay.ovn.ha_chassis_group:
    name: gateways
    ha_chassis:
      - chassis_name: host1
        state: absent

- name: Delete the HA chassis group
  overlay.ovn.ha_chassis_group:
    name: gateways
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
    - "  -- set HA_Chassis 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 priority=30"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: HA_Chassis host1
      after_header: HA_Chassis host1
      before: {priority: 20}
      after: {priority: 30}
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
    kinds: {HA_Chassis: {add: 1}}
    names: {add: ["HA_Chassis host1"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add HA_Chassis host1)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.gateway.ha_chassis_group import ARGUMENTS, run_ha_chassis_group

TASK = Task(ARGUMENTS, run_ha_chassis_group)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
