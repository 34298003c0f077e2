#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: qos
short_description: Manage a QoS rule of an OVN logical switch
version_added: 0.1.0
description:
  - Creates, updates or deletes a QoS rule in the C(QoS) table of the OVN northbound database.
  - A QoS rule is identified within its logical switch by O(direction), O(priority) and O(match), or by O(id).
  - A QoS rule must mark packets (O(action)), limit their rate (O(bandwidth)), or do both.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.northbound_group
  - overlay.ovn.state
  - overlay.ovn.id
  - overlay.ovn.replace
  - overlay.ovn.northbound
  - overlay.ovn.northbound.owner
  - overlay.ovn.previous
  - overlay.ovn.wait
options:
  switch:
    description:
      - The name of the logical switch that the QoS rule belongs to.
    type: str
    required: true
  direction:
    description:
      - The traffic direction that the QoS rule applies to. V(from-lport) matches packets sent by a logical port, and V(to-lport) matches
        packets delivered to a logical port.
    type: str
    choices:
      - from-lport
      - to-lport
    required: true
  priority:
    description:
      - The priority of the QoS rule, from V(0) to V(32767). The matching rule with the highest priority applies. If matching rules have
        equal priorities, the choice is undefined.
    type: int
    required: true
  match:
    description:
      - The match expression that selects the packets for the QoS rule. For the syntax, see the C(Logical_Flow) table in ovn-sb(5). The
        C(outport) field requires O(direction=to-lport).
    type: str
    required: true
  action:
    description:
      - The marking to apply to packets that match the QoS rule.
      - V(dscp) sets the DSCP field of the IP header, from V(0) to V(63).
      - V(mark) sets the packet mark, from V(1) to V(4294967295) (OVN 24.03 or later). The mark is local to the chassis and is not
        transmitted.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
  bandwidth:
    description:
      - The bandwidth limit for packets that match the QoS rule. Traffic above the limit is dropped.
      - V(rate) is the limit in kbit/s, and V(burst) is the burst size in kilobits. Each value ranges from V(1) to V(4294967295). V(burst)
        requires V(rate).
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the QoS rule.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
seealso:
  - module: overlay.ovn.logical_switch
  - module: overlay.ovn.logical_switch_port
  - name: ovn-nb(5), QoS
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Mark voice traffic with DSCP 46
  overlay.ovn.qos:
    switch: sw0
    direction: from-lport
    priority: 100
    match: udp.dst == 5060
    action:
      dscp: 46

- name: Limit traffic to an instance to 100 Mbit/s
  overlay.ovn.qos:
    switch: sw0
    direction: to-lport
    priority: 200
    match: outport == "c1-eth0"
    bandwidth:
      rate: 100000
      burst: 10000

- name: Delete the QoS rule for voice traffic
  overlay.ovn.qos:
    switch: sw0
    direction: from-lport
    priority: 100
    match: udp.dst == 5060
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
    - "  -- set QoS 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 'action={dscp=46}'"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: QoS from-lport 100 udp.dst == 5060
      after_header: QoS from-lport 100 udp.dst == 5060
      before: {action: {dscp: 0}}
      after: {action: {dscp: 46}}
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
    kinds: {QoS: {add: 1}}
    names: {add: ["QoS from-lport 100 udp.dst == 5060"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add QoS from-lport 100 udp.dst == 5060)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import QOS
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(QOS)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
