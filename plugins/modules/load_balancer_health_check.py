#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: load_balancer_health_check
short_description: Manage a health check of an OVN load balancer
version_added: 0.1.0
description:
  - Creates, updates or deletes a load balancer health check in the C(Load_Balancer_Health_Check) table of the OVN northbound database.
  - A health check is identified by O(load_balancer) and O(vip). OVN sends traffic for the virtual IP address only to backends that pass the
    check.
  - List every backend in the O(overlay.ovn.load_balancer#module:ip_port_mappings) option of the load balancer. OVN does not use backends
    without a mapping.
  - OVN supports health checks for TCP and UDP, but not for SCTP or template load balancers.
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
  load_balancer:
    description:
      - The name of the load balancer that the health check belongs to.
    type: str
    required: true
  vip:
    description:
      - The virtual IP address and port whose backends are monitored, such as V(198.18.0.100:80) or V([fd42::100]:80). Must be a key in the
        O(overlay.ovn.load_balancer#module:vips) option of the load balancer.
    type: str
    required: true
  options:
    description:
      - The timing and thresholds of the health check.
      - V(interval) is the time between probes, in seconds. The default is V(5).
      - V(timeout) is the time after which a probe fails, in seconds. The default is V(3).
      - V(success_count) is the number of consecutive successful probes after which the target is considered online. The default is V(1).
      - V(failure_count) is the number of failed probes after which the target is considered offline. The default is V(1).
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the load balancer health check.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
seealso:
  - module: overlay.ovn.load_balancer
  - name: ovn-nb(5), Load_Balancer_Health_Check
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create a load balancer and map its backends to logical ports
  overlay.ovn.load_balancer:
    name: web
    protocol: tcp
    vips:
      "198.18.0.100:80": 10.0.0.2:8080,10.0.0.3:8080
    ip_port_mappings:
      10.0.0.2: c1-eth0:10.0.0.1
      10.0.0.3: c2-eth0:10.0.0.1

- name: Check the health of the backends every ten seconds
  overlay.ovn.load_balancer_health_check:
    load_balancer: web
    vip: 198.18.0.100:80
    options:
      interval: 10
      failure_count: 3

- name: Delete the health check so that all backends receive traffic
  overlay.ovn.load_balancer_health_check:
    load_balancer: web
    vip: 198.18.0.100:80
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
    - "  -- set Load_Balancer_Health_Check 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 options:interval=10"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: Load_Balancer_Health_Check 198.18.0.100:80
      after_header: Load_Balancer_Health_Check 198.18.0.100:80
      before: {options: {}}
      after: {options: {interval: "10"}}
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
    kinds: {Load_Balancer_Health_Check: {add: 1}}
    names: {add: ["Load_Balancer_Health_Check 198.18.0.100:80"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Load_Balancer_Health_Check 198.18.0.100:80)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import LOAD_BALANCER_HEALTH_CHECK
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(LOAD_BALANCER_HEALTH_CHECK)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
