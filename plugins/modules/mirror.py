#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: mirror
short_description: Manage an OVN port mirror
version_added: 0.1.0
description:
  - Creates, updates or deletes a port mirror and its rules in the C(Mirror) and C(Mirror_Rule) tables of the OVN northbound database.
  - The port mirror is identified by its name. To copy the traffic of a logical switch port to O(sink), list the mirror in the
    O(overlay.ovn.logical_switch_port#module:mirror_rules) option of the port.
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
      - The name of the port mirror.
    type: str
    required: true
  type:
    description:
      - The type of destination for the mirrored packets. Required when creating the port mirror.
      - V(gre) and V(erspan) send the packets through a tunnel to a remote IP address.
      - V(local) sends the packets to an interface on the integration bridge of the chassis that hosts the mirrored port (OVN 23.06 or
        later).
      - V(lport) sends the packets to another logical switch port (OVN 25.09 or later).
    type: str
    choices:
      - gre
      - erspan
      - local
      - lport
  filter:
    description:
      - The traffic direction to mirror. V(from-lport) mirrors packets sent by the logical port, and V(to-lport) mirrors packets delivered
        to it.
      - V(both) mirrors both directions (OVN 23.06 or later).
      - Required when creating the port mirror.
    type: str
    choices:
      - from-lport
      - to-lport
      - both
  sink:
    description:
      - The destination of the mirrored packets. Required when creating the port mirror.
      - With O(type=gre) or O(type=erspan), use the IPv4 or IPv6 address of the remote tunnel endpoint.
      - With O(type=local), use the C(external_ids:mirror-id) value of an interface on the integration bridge.
      - With O(type=lport), use the name of a logical switch port.
    type: str
  index:
    description:
      - The GRE tunnel key for O(type=gre), or the ERSPAN index (C(erspan_idx)) for O(type=erspan). Other mirror types ignore the value.
      - OVN's default is V(0).
    type: int
  mirror_rules:
    description:
      - The rules that select the packets to mirror, for O(type=lport). The list replaces the existing list. Without rules, all packets are
        mirrored.
      - A mirror rule is identified by O(mirror_rules[].priority) and O(mirror_rules[].match).
      - Requires OVN 25.09 or later.
    type: list
    elements: dict
    suboptions:
      priority:
        description:
          - The priority of the rule, from V(0) to V(32767). The matching rule with the highest priority applies.
        type: int
        required: true
      match:
        description:
          - The match expression that selects the packets for the mirror rule. For the syntax, see the C(Logical_Flow) table in ovn-sb(5).
        type: str
        required: true
      action:
        description:
          - Whether to mirror (V(mirror)) or ignore (V(skip)) the packets that match the rule. Required when creating the rule.
        type: str
        choices:
          - mirror
          - skip
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the port mirror.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
seealso:
  - module: overlay.ovn.logical_switch_port
  - name: ovn-nb(5), Mirror
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Mirror incoming packets to an analyser through a GRE tunnel
  overlay.ovn.mirror:
    name: analyser
    type: gre
    filter: to-lport
    sink: 198.18.0.50
    index: 7

- name: Change the tunnel type of the mirror to ERSPAN
  overlay.ovn.mirror:
    name: analyser
    type: erspan

- name: Delete the port mirror
  overlay.ovn.mirror:
    name: analyser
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
    - "  -- set Mirror 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 type=erspan"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: Mirror analyser
      after_header: Mirror analyser
      before: {type: gre}
      after: {type: erspan}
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
    kinds: {Mirror: {add: 1}}
    names: {add: ["Mirror analyser"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Mirror analyser)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import MIRROR
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(MIRROR)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
