#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: chassis_membership
short_description: Evacuate a gateway chassis or return it to service
version_added: 0.1.0
description:
  - Removes a chassis from all HA chassis groups and from the C(Gateway_Chassis) lists of router ports in one transaction, so that its
    gateways fail over to other chassis. The module can later restore these memberships.
  - By default, only memberships that this collection created (C(external_ids:overlay_*)) are removed. Other memberships cause a warning,
    and are removed only if O(ha_chassis_groups) or O(router_ports) lists them.
  - The memberships of an evacuated chassis are recorded in C(NB_Global:external_ids:overlay_evacuated_NAME). While that record exists,
    M(overlay.ovn.network) and M(overlay.ovn.networks) do not add the chassis as a gateway.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.northbound_group
  - overlay.ovn.previous
  - overlay.ovn.northbound
  - overlay.ovn.northbound.owner
  - overlay.ovn.southbound
options:
  name:
    description:
      - The system ID of the chassis.
    type: str
    required: true
  state:
    description:
      - V(evacuated) removes the gateway memberships of the chassis and records them for V(present).
      - V(present) restores the recorded memberships. In a network's HA chassis group, the chassis gets the priority that
        M(overlay.ovn.network) assigns. Elsewhere it gets its previous priority.
      - V(absent) removes the gateway memberships permanently and deletes the evacuation record.
    type: str
    choices:
      - present
      - evacuated
      - absent
    default: present
  networks:
    description:
      - With O(state=present), additional networks for which the chassis becomes a gateway, such as networks created while it was evacuated.
      - With O(state=absent), remove the chassis only from these networks, for example because it is no longer connected to their uplink.
        Networks that do not exist are ignored. An evacuated chassis remains evacuated and does not rejoin these networks later.
    type: list
    elements: str
  ha_chassis_groups:
    description:
      - HA chassis groups to remove the chassis from, even though this collection did not create them.
    type: list
    elements: str
  router_ports:
    description:
      - Router ports to remove the chassis from, even though this collection did not create their C(Gateway_Chassis) rows.
    type: list
    elements: str
  force:
    description:
      - Allow removing the chassis from an HA chassis group that has no other registered member. The affected networks lose their uplink
        connectivity.
    type: bool
    default: false
  wait:
    description:
      - Whether to wait for gateway failover to complete. With O(state=present), the module waits until the chassis is the active gateway of
        each network in which it has the highest priority.
      - Waiting requires the Python libraries C(ovs) and C(ovsdbapp), and is skipped in check mode.
    type: bool
    default: false
  wait_timeout:
    description:
      - The maximum time to wait for gateway failover, in seconds. On timeout, the task fails and lists the pending gateways. The database
        changes are not rolled back.
    type: int
    default: 60
seealso:
  - module: overlay.ovn.chassis_membership_info
  - module: overlay.ovn.chassis_removal
  - module: overlay.ovn.ha_chassis_group
"""

EXAMPLES = r"""
- name: Evacuate all gateways from host3
  overlay.ovn.chassis_membership:
    name: host3
    state: evacuated
    wait: true

- name: Return host3 to service
  overlay.ovn.chassis_membership:
    name: host3
    wait: true

- name: Remove host3 from the gateways of net1
  overlay.ovn.chassis_membership:
    name: host3
    state: absent
    networks: [net1]

- name: Remove host3 permanently, including from an unmanaged HA chassis group
  overlay.ovn.chassis_membership:
    name: host3
    state: absent
    ha_chassis_groups: [other]
"""

RETURN = r"""
commands:
  description: The equivalent C(ovn-nbctl) command for the change, with one line per operation. Empty if nothing changes.
  returned: unless O(report_rows=0)
  type: list
  elements: str
  sample:
    - "ovn-nbctl \\"
    - "  -- remove HA_Chassis_Group 1d3f1b5a-8d1c-5c0d-9a0a-6f5a5b1f2c11 ha_chassis 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10"
diff:
  description: The before and after values of each changed database row. Check mode returns the same value.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: HA_Chassis host3
      after_header: HA_Chassis host3
      before: {chassis_name: host3, priority: 30}
      after: {}
plan:
  description:
    - Summary of the database rows that the task creates (C(add)), updates (C(change)) and deletes (C(destroy)). Check mode returns the same
      value.
    - C(kinds) has the counts by type, C(names) has up to 20 names per action, and C(text) is a one-line summary.
  returned: success
  type: dict
  sample:
    add: 1
    change: 0
    destroy: 0
    kinds: {HA_Chassis: {add: 1}}
    names: {add: ["HA_Chassis host3"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add HA_Chassis host3)."
gateways:
  description: The gateways that the chassis was removed from or is now a member of, each with its active chassis.
  returned: success
  type: list
  elements: dict
  contains:
    name:
      description: The network, HA chassis group or router port that the gateway belongs to.
      type: str
      sample: network net1
    port:
      description: The name of the gateway port in the southbound database.
      type: str
      sample: cr-overlay-net1-lr-lrp-ext
    chassis:
      description: The active gateway chassis, or null if there is none.
      type: str
      sample: host2
previous:
  description:
    - Rollback data. To undo the change, pass this dictionary to M(overlay.ovn.topology) as O(overlay.ovn.topology#module:topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.gateway.chassis_membership import ARGUMENTS, run_chassis_membership

TASK = Task(ARGUMENTS, run_chassis_membership)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
