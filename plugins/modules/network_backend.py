#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: network_backend
short_description: Drain an instance, or return it to its load balancers
version_added: 0.7.0
description:
  - Drains an instance for a rolling update. It gets no new connections from the load balancers of its network, but keeps its open ones.
  - The task needs neither the definitions of the load balancers nor access to the instance. It covers both C(pools) and C(backends).
  - Only ports with a health check can be drained. The task warns about the load balancers that keep using the instance.
  - The drain lasts until you return the instance or delete its NIC. The C(site) playbook and other tasks keep it, and it is not drift.
    M(overlay.ovn.networks_info) and the C(status) playbook show it.
notes:
  - Before OVN 26.09, a returned instance gets connections until its first health check fails. Start its service before you return it.
  - The task does not wait for open connections to end. A running UDP stream also stays with the instance.
  - With C(session_affinity), returning an instance can move running UDP streams to another backend.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.northbound_group
  - overlay.ovn.northbound
  - overlay.ovn.northbound.owner
  - overlay.ovn.southbound
options:
  network:
    description:
      - The name of the network that contains the instance and the load balancers.
    type: str
    required: true
  instance:
    description:
      - The name of the instance. The task applies to all its NICs in the network.
    type: str
    required: true
  state:
    description:
      - V(drained) stops new connections to the instance, and V(active) resumes them.
    type: str
    choices: [active, drained]
    required: true
  force:
    description:
      - Whether to drain the instance even if one of its ports has no other backend that is online. That port then drops new connections.
      - With V(false), the task reads the results of the health checks from O(sb_connection), and fails before it changes anything.
    type: bool
    default: false
  wait_online:
    description:
      - Whether O(state=active) waits until the health checks of the instance succeed.
    type: bool
    default: true
  wait:
    description:
      - V(hv) waits until every chassis has applied the change. V(sb) waits only for ovn-northd, and V(none) does not wait.
      - With V(hv), a drain first tests the chassis, and fails without a change if one does not respond. Run the C(evacuate) playbook for a
        host that is down. The task skips an evacuated chassis that has not responded ten seconds after the others, and does not count its
        backends as usable.
      - V(sb) and V(hv) require the Python libraries C(ovs) and C(ovsdbapp). The module does not wait in check mode.
    type: str
    choices: [none, sb, hv]
    default: hv
  wait_timeout:
    description:
      - The maximum time, in seconds, for each wait of O(wait) and O(wait_online). After a timeout the task fails, and reports whether the
        instance is drained. The change is not rolled back.
    type: int
    default: 180
seealso:
  - module: overlay.ovn.network_load_balancer
  - module: overlay.ovn.networks_info
"""

EXAMPLES = r"""
- name: Stop sending new connections to an instance
  overlay.ovn.network_backend:
    network: web
    instance: www
    state: drained

- name: Return it, and wait until its health checks succeed
  overlay.ovn.network_backend:
    network: web
    instance: www
    state: active
"""

RETURN = r"""
commands:
  description: The equivalent C(ovn-nbctl) command for the change, with one line per operation. Empty if nothing changes.
  returned: unless O(report_rows=0)
  type: list
  elements: str
  sample: ["ovn-nbctl \\", "  -- remove Load_Balancer 7d0c ip_port_mappings 10.1.1.10"]
diff:
  description:
    - The before and after values of each changed resource (such as a network or NIC) and then of each changed database row. Check mode
      returns the same value.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample: [{"before_header": "Load_Balancer overlay-web-lb-198.18.2.20-tcp", "before": {}, "after": {"name": "..."}}]
plan:
  description:
    - Summary of the database rows that the task creates (C(add)), updates (C(change)) and deletes (C(destroy)). Check mode returns the same
      value.
    - The key C(kinds) counts the changes by type. The key C(names) lists up to 20 names for each of the three actions. The key C(text) is a
      one-line summary.
    - C(plan.entries) has the same keys, but counts resources, such as networks and NICs, instead of database rows.
  returned: success
  type: dict
load_balancers:
  description: The listen addresses of the load balancers that use the instance on a port with a health check.
  returned: success
  type: list
  elements: str
  sample: [198.18.2.20]
not_drained:
  description: The listen addresses of the load balancers that use the instance on a port without a health check, even while it is drained.
  returned: success
  type: list
  elements: str
  sample: [198.18.2.21]
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.network_backend import ARGUMENTS, run_network_backend

TASK = Task(ARGUMENTS, run_network_backend)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
