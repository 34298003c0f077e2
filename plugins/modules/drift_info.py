#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: drift_info
short_description: Detect configuration drift in OVN networks
version_added: 0.1.0
description:
  - Reports database rows of managed networks that were changed, deleted or added outside this collection, with one line per difference. The
    report names the system that manages a row if it can be identified.
  - With O(document), the module also reports up to 1,000 resources that are missing from the database, exist only in the database, or have
    different options.
  - Pending format updates for networks that an earlier release of the collection wrote cause a warning and do not count as drift.
  - To compare an inventory with both the databases and the hosts, use the C(drift) playbook.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes.info
  - overlay.ovn.attributes.northbound_group
  - overlay.ovn.northbound
options:
  document:
    description:
      - The desired network configuration to compare with the database. Include every resource that was created with the O(owner) label.
        Messages in the result refer to this configuration as "the inventory".
      - If omitted, the module reports only how the database differs from the configuration that was last applied.
    type: dict
    suboptions:
      uplinks:
        description:
          - The desired uplinks, in the format of O(overlay.ovn.networks#module:uplinks).
        type: list
        elements: dict
      networks:
        description:
          - The desired networks, in the format of O(overlay.ovn.networks#module:networks).
        type: list
        elements: dict
      network_address_sets:
        description:
          - The desired address sets, in the format of O(overlay.ovn.networks#module:network_address_sets).
        type: list
        elements: dict
      network_acls:
        description:
          - The desired ACLs, in the format of O(overlay.ovn.networks#module:network_acls).
        type: list
        elements: dict
      network_forwards:
        description:
          - The desired port forwards, in the format of O(overlay.ovn.networks#module:network_forwards).
        type: list
        elements: dict
      network_load_balancers:
        description:
          - The desired load balancers, in the format of O(overlay.ovn.networks#module:network_load_balancers).
        type: list
        elements: dict
      network_peers:
        description:
          - The desired network peerings, in the format of O(overlay.ovn.networks#module:network_peers).
        type: list
        elements: dict
      network_nics:
        description:
          - The desired instance NICs, in the format of O(overlay.ovn.networks#module:network_nics).
        type: list
        elements: dict
  owner:
    description:
      - Compare only resources that were created with this C(owner) value.
    type: str
    default: ansible
  sb_connection:
    description:
      - The endpoints of the southbound database. With an endpoint, the module also reports incorrect MAC bindings that routers have
        learned.
      - If this option is not set, the comma-separated endpoints in the environment variable E(OVN_SB_DB) are used.
    type: list
    elements: str
seealso:
  - module: overlay.ovn.networks
  - module: overlay.ovn.networks_info
"""

EXAMPLES = r"""
- name: Detect manual changes in the northbound database
  overlay.ovn.drift_info:

- name: Fail if the database differs from the desired configuration
  overlay.ovn.drift_info:
    document:
      networks:
        - {name: db, ipv4_address: 10.1.2.1/24, ipv6_address: none}
  register: drift
  failed_when: drift.differences | length > 0
"""

RETURN = r"""
differences:
  description: One message for each detected difference. Empty if there is no drift.
  returned: success
  type: list
  elements: str
  sample: ["Logical_Switch_Port probe is attached to Logical_Switch overlay-db-ls-int and is unmanaged."]
others:
  description: Database rows that other recognized systems, such as OpenStack, have added to the networks. These rows do not count as drift.
  returned: success
  type: list
  elements: str
  sample: ["Logical_Switch_Port vm7 is attached to Logical_Switch overlay-db-ls-int: OpenStack (external_ids:neutron:port_name)."]
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.drift_info import ARGUMENTS, run_drift_info

TASK = Task(ARGUMENTS, run_drift_info)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
