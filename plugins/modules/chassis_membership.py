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
  - If a network loses its last gateway and has a cold standby, that chassis is the gateway until the evacuated one returns. If the chassis
    is a witness, the next candidate replaces it. See the options C(chassis_standby) and C(chassis_witnesses) of M(overlay.ovn.network).
  - The task fails without changing any membership if a working gateway would have no working successor. To find dead chassis, it increments
    C(NB_Global:nb_cfg) and waits for them to confirm it. Check mode finds only chassis that have missed an earlier increment.
notes:
  - With O(state=absent), networks in O(networks) and O(witnesses) that do not exist are ignored. An evacuated chassis remains evacuated
    and does not rejoin the listed networks later.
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
      - Whether the chassis may act as a gateway.
      - V(evacuated) temporarily removes the chassis from its HA chassis groups and router ports, so that other chassis take over. The
        module saves the list of these groups and ports.
      - V(present) adds the chassis back to the saved groups and ports, with its previous priority. For networks that M(overlay.ovn.network)
        manages, the chassis gets the priority assigned by that module instead. A chassis whose uplink has recovered from a failure also
        regains its rank, even if it was not evacuated.
      - V(absent) removes the chassis from the groups and ports permanently, and deletes the saved list.
    type: str
    choices:
      - present
      - evacuated
      - absent
    default: present
  networks:
    description:
      - The names of the networks for which the chassis should start or stop being a gateway.
      - With O(state=present), the chassis becomes a gateway of the listed networks as well as its previous networks. List any networks that
        were created while the chassis was evacuated for maintenance.
      - With O(state=absent), the chassis is removed only from the listed networks.
    type: list
    elements: str
  ha_chassis_groups:
    description:
      - The names of additional HA chassis groups to remove the chassis from. By default, the module changes only the groups that this
        collection created.
    type: list
    elements: str
  router_ports:
    description:
      - The names of router ports, configured outside this collection, for which the chassis should also stop being a gateway.
      - By default, the module removes only the gateway assignments (C(Gateway_Chassis) rows) that this collection created.
    type: list
    elements: str
  force:
    description:
      - Whether to change an HA chassis group even if no working chassis would be left as its gateway. The affected networks lose
        their uplink connectivity.
    type: bool
    default: false
  keep_witness:
    description:
      - Whether the chassis can still be a witness after O(state=absent) has removed it as a gateway. O(networks) implies this.
    type: bool
    default: false
    version_added: 0.4.0
  witnesses:
    description:
      - With O(state=absent), new lists of witness candidates, by network name. They replace the C(chassis_witnesses) of these networks in the
        same transaction. Candidates that do not respond move to the end of their list.
    type: dict
    version_added: 0.5.0
  start_bfd:
    description:
      - With O(wait=true), whether to start the BFD sessions of a working HA chassis group before the chassis joins it. Otherwise, the active
        gateway releases its routers until they are up.
      - The module uses temporary HA chassis groups for this. If the sessions are not up within 15 seconds, the chassis joins with a warning.
    type: bool
    default: true
    version_added: 1.1.0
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
      - Before the change, the chassis that take over have the same time to respond, even with O(wait=false).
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
  description: The before and after values of each changed database row. In check mode, it shows what would change.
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
    kinds: {HA_Chassis: {add: 1}}
    names: {add: ["HA_Chassis host3"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add HA_Chassis host3)."
gateways:
  description:
    - The gateway ports that the chassis was removed from or can now serve. Each item shows which chassis is currently active for the port.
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
