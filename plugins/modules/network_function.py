#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: network_function
short_description: Manage an OVN network function, such as an inline firewall
version_added: 0.1.0
description:
  - Creates, updates or deletes a network function and its health check in the C(Network_Function) and C(Network_Function_Health_Check)
    tables of the OVN northbound database. Requires OVN 26.03 or later.
  - A network function is an appliance, such as a firewall, that receives packets on one logical switch port and returns them unmodified on
    another. The network function is identified by its name.
  - To redirect traffic through a network function, add the function to a group and reference the group in an ACL. See
    M(overlay.ovn.network_function_group).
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
  name:
    description:
      - The name of the network function.
    type: str
    required: true
  id:
    description:
      - The unique numeric ID of the network function, from V(1) to V(255). Required when creating the network function.
    type: int
  inport:
    description:
      - The name of the logical switch port that connects to the input side of the network function.
      - A V(from-lport) ACL redirects request packets to this port. A V(to-lport) ACL redirects reply packets to this port.
      - Required when creating the network function.
    type: str
  outport:
    description:
      - The name of the logical switch port that connects to the output side of the network function. Must differ from O(inport).
      - A V(to-lport) ACL redirects request packets to this port. A V(from-lport) ACL redirects reply packets to this port.
      - Required when creating the network function.
    type: str
  health_check:
    description:
      - The health check that monitors the network function. Without a health check, OVN assumes that the function is healthy.
      - OVN sends probes only if you set their source address (V(svc_monitor_ip)) and destination address (V(svc_monitor_ip_dst)). Set both
        keys in the O(overlay.ovn.nb_global#module:options) of M(overlay.ovn.nb_global).
    type: dict
    suboptions:
      name:
        description:
          - The name of the health check. Must be unique across all network functions.
        type: str
      options:
        description:
          - The timing and thresholds of the health check.
          - V(interval) is the time between probes, in seconds. The default is V(5).
          - V(timeout) is the time after which a probe fails, in seconds. The default is V(3).
          - V(success_count) is the number of consecutive successful probes after which the network function is considered online. The
            default is V(1).
          - V(failure_count) is the number of failed probes after which the network function is considered offline. The default is V(1).
          - Unlisted keys are kept unless O(replace=true). To remove a key, set its value to null.
        type: dict
      external_ids:
        description:
          - Custom key-value metadata to store in the C(external_ids) column of the health check.
          - Unlisted keys are kept unless O(replace=true). To remove a key, set its value to null.
        type: dict
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the network function.
      - Unlisted keys are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
seealso:
  - module: overlay.ovn.acl
  - module: overlay.ovn.logical_switch_port
  - module: overlay.ovn.network_function_group
  - name: ovn-nb(5), Network_Function
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Register a firewall with two ports as a network function
  overlay.ovn.network_function:
    name: firewall1
    id: 1
    inport: c1-eth0
    outport: c2-eth0

- name: Check the health of the firewall every second
  overlay.ovn.network_function:
    name: firewall1
    health_check:
      name: firewall1
      options:
        interval: 1
        failure_count: 3

- name: Delete the network function
  overlay.ovn.network_function:
    name: firewall1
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
    - "  -- set Network_Function 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 id=2"
diff:
  description: The before and after values of each changed database row. Check mode returns the same value.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: Network_Function firewall1
      after_header: Network_Function firewall1
      before: {id: 1}
      after: {id: 2}
plan:
  description:
    - Summary of the database rows that the task creates (C(add)), updates (C(change)) and deletes (C(destroy)). Check mode returns the same
      value.
    - The key C(kinds) counts the changes by table. The key C(names) lists up to 20 row names for each of the three actions. The key C(text)
      is a one-line summary.
  returned: success
  type: dict
  sample:
    add: 1
    change: 0
    destroy: 0
    kinds: {Network_Function: {add: 1}}
    names: {add: ["Network_Function firewall1"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Network_Function firewall1)."
previous:
  description:
    - The configuration from before the change. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology)
      option of M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import NETWORK_FUNCTION
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(NETWORK_FUNCTION)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
