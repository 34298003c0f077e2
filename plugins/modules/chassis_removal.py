#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: chassis_removal
short_description: Delete a stale chassis from the OVN southbound database
version_added: 0.1.0
description:
  - Deletes the C(Chassis), C(Chassis_Private) and C(Encap) rows of one chassis from the southbound database. The other chassis then remove
    their tunnels to it.
  - The host of the chassis does not need to be reachable. For a reachable host, M(overlay.ovn.chassis) with C(state=absent) deletes the
    chassis and also removes the host's settings.
  - The task fails if the chassis still has gateway memberships. Remove them first with M(overlay.ovn.chassis_membership).
  - The task also fails if a running ovn-controller registers the chassis again within O(settle) seconds.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.northbound_group
  - overlay.ovn.northbound
  - overlay.ovn.northbound.owner
  - overlay.ovn.southbound
options:
  name:
    description:
      - The system ID of the chassis to delete.
    type: str
    required: true
  force:
    description:
      - Whether to delete the chassis even if an HA chassis group or a router port still lists it as a gateway.
    type: bool
    default: false
  missing_ok:
    description:
      - Whether to suppress the warning when no chassis with the given name exists.
    type: bool
    default: false
  settle:
    description:
      - The number of seconds to wait after the deletion, to check that the chassis does not register again. The check requires the Python
        libraries C(ovs) and C(ovsdbapp). V(0) skips the check.
    type: int
    default: 5
seealso:
  - module: overlay.ovn.chassis_membership
  - module: overlay.ovn.chassis
"""

EXAMPLES = r"""
- name: Preview the deletion of a chassis
  overlay.ovn.chassis_removal:
    name: host9
  check_mode: true
  diff: true

- name: Delete the chassis of a permanently failed host
  overlay.ovn.chassis_removal:
    name: host9
"""

RETURN = r"""
commands:
  description: The equivalent C(ovn-sbctl) command for the change, with one line per operation. Empty if nothing changes.
  returned: unless O(report_rows=0)
  type: list
  elements: str
  sample:
    - "ovn-sbctl \\"
    - "  -- destroy Chassis 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: Chassis_Private host9
      after_header: Chassis_Private host9
      before: {name: host9}
      after: {}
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
    kinds: {Chassis_Private: {add: 1}}
    names: {add: ["Chassis_Private host9"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Chassis_Private host9)."
ports:
  description:
    - The logical switch ports that are assigned to the deleted chassis through C(options:requested-chassis). The ports are kept, and remain
      down until they are assigned to another chassis.
  returned: success
  type: list
  elements: str
  sample: [overlay-net1-instance-c9-eth0]
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.gateway.chassis_removal import ARGUMENTS, run_chassis_removal

TASK = Task(ARGUMENTS, run_chassis_removal)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
