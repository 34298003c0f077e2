#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: drift_info
short_description: Say what differs in the OVN networks from how they are meant to be
version_added: 0.1.0
description:
  - Tells, a line each, of rows that somebody changed, removed or hung into the networks, and whose they are as far as marks tell.
  - With O(document) also of entries that are in it and not in the database, the other way round, or in both with other options; of the first 1000.
  - The playbook C(drift) tells the same of an inventory, and asks the hosts, too.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes.info
  - overlay.ovn.attributes.northbound_group
  - overlay.ovn.northbound
options:
  document:
    description:
      - All that O(owner) is meant to have; the lines call it the inventory.
      - Without it, the rows are only compared with the entries that the database remembers.
    type: dict
    suboptions:
      uplinks:
        description:
          - Uplinks, as O(overlay.ovn.networks#module:uplinks) takes them.
        type: list
        elements: dict
      networks:
        description:
          - Networks, as O(overlay.ovn.networks#module:networks) takes them.
        type: list
        elements: dict
      network_address_sets:
        description:
          - Address sets, as O(overlay.ovn.networks#module:network_address_sets) takes them.
        type: list
        elements: dict
      network_acls:
        description:
          - ACLs, as O(overlay.ovn.networks#module:network_acls) takes them.
        type: list
        elements: dict
      network_forwards:
        description:
          - Forwards, as O(overlay.ovn.networks#module:network_forwards) takes them.
        type: list
        elements: dict
      network_load_balancers:
        description:
          - Load balancers, as O(overlay.ovn.networks#module:network_load_balancers) takes them.
        type: list
        elements: dict
      network_peers:
        description:
          - Pairs of networks, as O(overlay.ovn.networks#module:network_peers) takes them.
        type: list
        elements: dict
      network_nics:
        description:
          - NICs of instances, as O(overlay.ovn.networks#module:network_nics) takes them.
        type: list
        elements: dict
  owner:
    description:
      - Whose entries are compared.
    type: str
    default: ansible
  sb_connection:
    description:
      - Where the southbound database listens. With it, Ethernet addresses are told that routers have learnt, and that are not true.
      - If not given, the environment variable E(OVN_SB_DB) is used; there, separate endpoints by commas.
    type: list
    elements: str
seealso:
  - module: overlay.ovn.networks
  - module: overlay.ovn.networks_info
"""

EXAMPLES = r"""
- name: Has somebody changed rows by hand?
  overlay.ovn.drift_info:

- name: Fail unless this is all there is
  overlay.ovn.drift_info:
    document:
      networks:
        - {name: db, ipv4_address: 10.1.2.1/24, ipv6_address: none}
  register: drift
  failed_when: drift.differences | length > 0
"""

RETURN = r"""
differences:
  description: What differs. Empty where all agree.
  returned: success
  type: list
  elements: str
  sample: ["Logical_Switch_Port probe hangs at Logical_Switch overlay-db-ls-int, and bears nobody's mark."]
others:
  description: What other systems have in these networks, which is no difference.
  returned: success
  type: list
  elements: str
  sample: ["Logical_Switch_Port vm7 hangs at Logical_Switch overlay-db-ls-int: OpenStack (external_ids:neutron:port_name)."]
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.drift_info import ARGUMENTS, run_drift_info

TASK = Task(ARGUMENTS, run_drift_info)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
