#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: bfd
short_description: Manage a BFD session of an OVN logical router
version_added: 0.1.0
description:
  - Creates, updates or deletes a BFD session in the C(BFD) table of the OVN northbound database.
  - A Bidirectional Forwarding Detection (BFD) session monitors a next hop. Static routes and routing policies that reference the session do
    not use the next hop while the session is down. See the C(bfd) option of M(overlay.ovn.static_route) and the C(bfd_sessions) option of
    M(overlay.ovn.router_policy).
  - The BFD session runs on the gateway chassis of the router port, and never comes up on a port without one. The module warns if the port
    has no gateway chassis, or if the peer is outside the subnets of the port. O(strict=true) turns the warnings into errors.
  - In OVN 24.03 and later, role-based access control (RBAC) in the southbound database prevents BFD sessions on distributed gateway ports
    from being reported as up. The module warns when it creates such a session. To use TLS without RBAC, set C(ovn_rbac=false) in the
    inventory and run the C(overlay.ovn.site) playbook.
  - The RBAC check requires O(sb_connection), unless the C(overlay.ovn.central) role manages the deployment.
  - A BFD session is identified by O(logical_port) and O(dst_ip).
  - The module ignores the C(status) column, which OVN maintains.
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
  logical_port:
    description:
      - The name of the logical router port that the BFD session runs on.
      - The port must already exist or be created by the same M(overlay.ovn.topology) task. The port's router must be enabled. The port
        cannot be deleted while a BFD session references it. These restrictions prevent a crash of ovn-northd.
    type: str
    required: true
  dst_ip:
    description:
      - The IP address of the BFD peer. Must not be an address of the router port itself.
    type: str
    required: true
  min_tx:
    description:
      - The minimum interval between transmitted BFD control packets, in milliseconds. Must be at least V(1). OVN's default is V(1000).
    type: int
  min_rx:
    description:
      - The minimum supported interval between received BFD control packets, in milliseconds. V(0) asks the peer to send no packets. OVN's
        default is V(1000).
    type: int
  detect_mult:
    description:
      - The number of missed BFD control packets after which the peer is considered down, from V(1) to V(255). OVN's default is V(5).
    type: int
  options:
    description:
      - Key-value pairs to store in the C(options) column of the BFD session. OVN reserves the column for future use and currently ignores
        it.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the BFD session.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
seealso:
  - module: overlay.ovn.static_route
  - module: overlay.ovn.router_policy
  - name: ovn-nb(5), BFD
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Monitor the upstream router and detect a failure within 900 ms
  overlay.ovn.bfd:
    logical_port: r0-uplink
    dst_ip: 198.18.1.1
    min_tx: 300
    min_rx: 300
    detect_mult: 3

- name: Use the default route only while the BFD session is up
  overlay.ovn.static_route:
    router: r0
    ip_prefix: 0.0.0.0/0
    nexthop: 198.18.1.1
    output_port: r0-uplink
    bfd:
      logical_port: r0-uplink
      dst_ip: 198.18.1.1

- name: Delete the BFD session and keep the route
  overlay.ovn.bfd:
    logical_port: r0-uplink
    dst_ip: 198.18.1.1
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
    - "  -- set BFD 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 min_tx=300"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: BFD r0-uplink 198.18.1.1
      after_header: BFD r0-uplink 198.18.1.1
      before: {min_tx: 1000}
      after: {min_tx: 300}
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
    kinds: {BFD: {add: 1}}
    names: {add: ["BFD r0-uplink 198.18.1.1"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add BFD r0-uplink 198.18.1.1)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import BFD
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(BFD)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
