#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: chassis_template_var
short_description: Manage the template variables of an OVN chassis
version_added: 0.1.0
description:
  - Creates, updates or deletes the template variables of a chassis in the C(Chassis_Template_Var) table of the OVN northbound database.
    Each chassis has at most one row.
  - Each chassis replaces C(^NAME) in load balancers and match expressions with its own value of the variable C(NAME). If the chassis does
    not define the variable, the reference is not expanded.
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
  chassis:
    description:
      - The name of the chassis, which is its Open vSwitch C(system-id).
    type: str
    required: true
  variables:
    description:
      - A dictionary that maps template variable names, without the C(^) prefix, to their values on the chassis.
      - Put IPv6 addresses in brackets in a variable that lists load balancer backends, but not in a variable that holds a virtual IP
        address.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the template variable row.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
seealso:
  - module: overlay.ovn.load_balancer
  - name: ovn-nb(5), Chassis_Template_Var
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Set the template variables of host1
  overlay.ovn.chassis_template_var:
    chassis: host1
    variables:
      NODE_IP: 198.18.0.21
      WEB_BACKENDS: 10.0.0.2:8080,10.0.0.3:8080

- name: Delete one template variable
  overlay.ovn.chassis_template_var:
    chassis: host1
    variables:
      WEB_BACKENDS: null

- name: Delete all template variables of host1
  overlay.ovn.chassis_template_var:
    chassis: host1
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
    - "  -- set Chassis_Template_Var 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 'variables:NODE_IP=\"198.18.0.21\"'"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: Chassis_Template_Var host1
      after_header: Chassis_Template_Var host1
      before: {variables: {}}
      after: {variables: {NODE_IP: 198.18.0.21}}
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
    kinds: {Chassis_Template_Var: {add: 1}}
    names: {add: ["Chassis_Template_Var host1"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Chassis_Template_Var host1)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import CHASSIS_TEMPLATE_VAR
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(CHASSIS_TEMPLATE_VAR)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
