#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: interconnect
short_description: Peer networks with networks of other OVN sites
version_added: 0.1.0
description:
  - Names the site, enables route exchange in ovn-ic, and manages peerings with networks of other sites. ovn-ic must be running.
  - A peering carries traffic when both sites have configured it. Each peering has a transit switch, and a transit router in each site.
  - The module writes to several databases, so a task is not atomic. Run an interrupted task again.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.northbound_group
  - overlay.ovn.northbound
  - overlay.ovn.southbound
  - overlay.ovn.interconnect
options:
  site:
    description:
      - The name of this site (OVN availability zone), which must be unique among the connected sites. Required if O(state=present).
    type: str
  peers:
    description:
      - The peerings to create, update or delete. A peering whose local network no longer exists is deleted even if it is not listed.
    type: list
    elements: dict
    default: []
    suboptions:
      network:
        description:
          - The name of the local network, see M(overlay.ovn.network).
        type: str
        required: true
      target_site:
        description:
          - The name of the other site.
        type: str
        required: true
      target_network:
        description:
          - The name of the network in the other site. Its subnets must not overlap those of the local network, its uplink or its other
            peers.
        type: str
        required: true
      target_subnets:
        description:
          - The prefixes to route to the other site and to accept from it, in CIDR notation.
          - Defaults to the prefixes that the other site has published when the task runs. The site that creates a peering first must then
            run the task again after the other site.
        type: list
        elements: str
      state:
        description:
          - Whether this site's side of the peering exists.
        type: str
        choices: [present, absent]
        default: present
  gateways:
    description:
      - The names of the chassis that carry the traffic of the listed peerings. Defaults to all chassis.
      - A chassis is used only if it has O(overlay.ovn.chassis#module:is_interconn=true) and is not evacuated. If no chassis qualifies, a
        peering keeps its current gateways.
    type: list
    elements: str
  witnesses:
    description:
      - The chassis that can be the witness of a peering with several gateways, in order of preference. Without a witness, the crash of
        one of two gateways can stop the peering.
      - Gateways and unregistered chassis are skipped. V([]) removes the witnesses. If omitted, they stay.
    type: list
    elements: str
    version_added: 2.0.0
  cold_standby:
    description:
      - Whether one of exactly two gateways takes over only when the other is evacuated. Use it if no chassis can be the witness.
      - If omitted, a peering keeps its setting, and a new one uses both gateways.
    type: bool
    version_added: 2.0.0
  central_chassis:
    description:
      - The chassis on the site's only central host, without which nothing fails over. For a new peering, it is the last choice among
        several gateways, and the first with O(cold_standby=true).
    type: str
    version_added: 2.0.0
  origin:
    description:
      - A label that records which inventory or task defines the listed peerings. See O(prune).
    type: str
    default: task
  prune:
    description:
      - Whether to delete the peerings that have the same O(origin) and are not listed in O(peers).
    type: bool
    default: false
  state:
    description:
      - With V(absent), the module removes the whole site from the interconnection. It deletes all peerings, learned routes, remote ports
        and remote chassis. Stop ovn-ic first, and use a southbound connection without RBAC.
    type: str
    choices: [present, absent]
    default: present
  force:
    description:
      - Whether this site may replace a registered site of the same name, and may be removed while the interconnection databases are
        unreachable.
    type: bool
    default: false
  wait_timeout:
    description:
      - The maximum time to wait for ovn-ic, in seconds.
    type: int
    default: 60
  report_rows:
    description:
      - The maximum number of changed rows to show in RV(diff) and RV(commands). V(-1) shows all rows, and V(0) omits both values.
      - If not set, the E(OVN_REPORT_ROWS) environment variable is used, and then a limit of 1,000.
    type: int
seealso:
  - module: overlay.ovn.interconnect_info
  - module: overlay.ovn.network_peer
  - module: overlay.ovn.transit_switch
"""

EXAMPLES = r"""
- name: Peer the network web with the network db of site west
  overlay.ovn.interconnect:
    site: east
    peers:
      - {network: web, target_site: west, target_network: db}

- name: Delete the peering with site west
  overlay.ovn.interconnect:
    site: east
    peers:
      - {network: web, target_site: west, target_network: db, state: absent}
"""

RETURN = r"""
commands:
  description: The equivalent OVN commands for the change, with one line per operation. Empty if nothing changes.
  returned: unless O(report_rows=0)
  type: list
  elements: str
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
plan:
  description: Summary of the database rows that the task creates (C(add)), updates (C(change)) and deletes (C(destroy)).
  returned: success
  type: dict
enabled_gateways:
  description:
    - The names of the site's chassis that are enabled as interconnection gateways.
  type: list
  returned: success
  elements: str
"""

from ansible_collections.overlay.ovn.plugins.module_utils.features.interconnect.site import ARGUMENTS, RULES, run_interconnect
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module

TASK = Task(ARGUMENTS, run_interconnect, RULES)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
