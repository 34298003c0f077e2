#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: load_balancer_group
short_description: Manage a group of OVN load balancers
version_added: 0.1.0
description:
  - Creates, updates or deletes a load balancer group in the C(Load_Balancer_Group) table of the OVN northbound database.
  - The load balancer group is identified by its name. A logical switch or router that references the group uses all load balancers in the
    group, which is more efficient than attaching each one separately.
  - The C(Load_Balancer_Group) table has no C(external_ids) column, so O(owner) is not recorded.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.northbound_group
  - overlay.ovn.state
  - overlay.ovn.append
  - overlay.ovn.northbound
  - overlay.ovn.northbound.owner
  - overlay.ovn.previous
  - overlay.ovn.wait
options:
  name:
    description:
      - The name of the load balancer group.
    type: str
    required: true
  load_balancer:
    description:
      - The names of the load balancers in the group. The list replaces the existing list unless O(append=true).
    type: list
    elements: str
seealso:
  - module: overlay.ovn.load_balancer
  - module: overlay.ovn.logical_router
  - module: overlay.ovn.logical_switch
  - name: ovn-nb(5), Load_Balancer_Group
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create a load balancer for DNS
  overlay.ovn.load_balancer:
    name: dns
    protocol: udp
    vips:
      "198.18.0.53:53": 10.0.0.2:53,10.0.0.3:53

- name: Create a group that contains only the DNS load balancer
  overlay.ovn.load_balancer_group:
    name: cluster
    load_balancer: [dns]

- name: Remove all load balancers from the group
  overlay.ovn.load_balancer_group:
    name: cluster
    load_balancer: []

- name: Add a load balancer to the group and keep the existing members
  overlay.ovn.load_balancer_group:
    name: cluster
    load_balancer: [dns]
    append: true

- name: Delete the group and keep its load balancers
  overlay.ovn.load_balancer_group:
    name: cluster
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
    - "  -- add Load_Balancer_Group 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 load_balancer 0b1f4c0e-5a53-5d0e-8d8e-6a9f2f3b7c21"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: Load_Balancer_Group cluster
      after_header: Load_Balancer_Group cluster
      before: {load_balancer: []}
      after: {load_balancer: [Load_Balancer dns]}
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
    kinds: {Load_Balancer_Group: {add: 1}}
    names: {add: ["Load_Balancer_Group cluster"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Load_Balancer_Group cluster)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import LOAD_BALANCER_GROUP
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(LOAD_BALANCER_GROUP)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
