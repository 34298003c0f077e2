#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: transit_switch
short_description: Manage a transit switch for OVN interconnection
version_added: 0.1.0
description:
  - Creates, updates or deletes a transit switch in the interconnection northbound database. In every site, ovn-ic then creates a logical
    switch of the same name, to which you can attach routers.
  - Deleting a transit switch deletes that logical switch and its ports in every site.
  - To peer two networks, use M(overlay.ovn.interconnect) instead. This module does not modify the transit switches of that module or of
    Incus.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.state
  - overlay.ovn.replace
  - overlay.ovn.southbound.tls
  - overlay.ovn.southbound.writes
attributes:
  action_group:
    description: Use C(group/overlay.ovn.ovn) in C(module_defaults) to set the timeout of all modules once.
    support: full
    membership:
      - overlay.ovn.ovn
options:
  name:
    description:
      - The name of the transit switch.
    type: str
    required: true
  other_config:
    description:
      - Settings to store in the C(other_config) column of the transit switch.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the transit switch.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
  ic_nb_connection:
    description:
      - The endpoints of the interconnection northbound database, each in the form V(unix:PATH), V(tcp:HOST:PORT) or V(ssl:HOST:PORT).
        List all members of a RAFT cluster.
      - If not set, the value of the E(OVN_IC_NB_DB) environment variable is used, with endpoints separated by commas.
    type: list
    elements: str
    default: ["unix:/var/run/ovn/ovn_ic_nb_db.sock"]
seealso:
  - module: overlay.ovn.interconnect
  - module: overlay.ovn.logical_switch_port
"""

EXAMPLES = r"""
- name: Create a transit switch
  overlay.ovn.transit_switch:
    name: backbone
    external_ids: {purpose: replication}

- name: Delete the transit switch in all sites
  overlay.ovn.transit_switch:
    name: backbone
    state: absent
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
"""

from ansible_collections.overlay.ovn.plugins.module_utils.features.interconnect.transit_switch import ARGUMENTS, run_transit_switch
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module

TASK = Task(ARGUMENTS, run_transit_switch)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
