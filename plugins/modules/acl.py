#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: acl
short_description: Manage an ACL rule of an OVN logical switch or port group
version_added: 0.1.0
description:
  - Creates, updates or deletes an ACL in the C(ACL) table of the OVN northbound database.
  - An ACL is identified within its logical switch or port group by O(direction), O(priority), O(match) and O(tier), or by O(id).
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
      - The name of the logical switch that the ACL applies to. Either O(switch) or O(port_group) is required.
    type: str
  port_group:
    description:
      - The name of the port group that holds the ACL. Either O(switch) or O(port_group) is required.
      - OVN applies the ACL to B(all ports) of every switch that has a member of the group. To limit it to the members, put
        C(inport == @GROUP) or C(outport == @GROUP) in O(match). A new or changed ACL that selects no ports causes a warning, or an
        error with O(strict=true).
    type: str
  direction:
    description:
      - The traffic direction that the ACL applies to. V(from-lport) matches packets sent by a logical port, and V(to-lport) matches packets
        delivered to a logical port.
    type: str
    required: true
    choices:
      - from-lport
      - to-lport
  priority:
    description:
      - The priority of the rule, from V(0) to V(32767). The matching rule with the highest priority applies.
    type: int
    required: true
  match:
    description:
      - The match expression that selects the packets for the ACL. For the syntax, see the C(Logical_Flow) table in ovn-sb(5). The module
        rejects expressions that OVN cannot parse.
      - The C(inport) field is available in both directions. The C(outport) field requires O(direction=to-lport).
    type: str
    required: true
  tier:
    description:
      - The evaluation stage (tier) of the ACL, from V(0) (OVN's default) to V(3). OVN evaluates tier V(0) first, and continues with the
        next tier if no ACL allows or blocks the packet. Requires OVN 23.06 or later.
    type: int
  action:
    description:
      - The action for packets that match the ACL. Required when creating the ACL.
      - V(allow-related) allows the packet and its replies.
      - V(allow) allows the packet. It also allows the replies if the switch has any stateful ACL.
      - V(allow-stateless) takes precedence over the other actions and bypasses connection tracking, so replies and load-balanced traffic
        need their own ACLs.
      - V(drop) discards the packet silently. V(reject) also sends a TCP reset or an ICMP error to the sender.
      - V(pass) continues with the ACLs of the next O(tier) (OVN 23.06 or later).
    type: str
    choices:
      - allow
      - allow-related
      - allow-stateless
      - drop
      - reject
      - pass
  name:
    description:
      - The name of the ACL in log messages, up to 63 characters. The module does not use the name to identify the ACL.
      - Use an empty string to clear the value.
    type: str
  log:
    description:
      - Whether to log packets that match the ACL. The chassis that processes a packet writes the log message.
    type: bool
  severity:
    description:
      - The severity of the ACL's log messages. OVN's default is V(info).
    type: str
    choices:
      - alert
      - warning
      - notice
      - info
      - debug
  meter:
    description:
      - The name of the meter that rate-limits the ACL's log messages. ACLs that use the same meter share its rate, unless the meter has
        C(fair) enabled.
      - Use an empty string to clear the value.
    type: str
  label:
    description:
      - A numeric label that lets you trace a connection back to the ACL that allowed it. OVN stores the label in the connection tracking
        entry. Use V(1) to V(4294967295), or V(0) for no label.
      - A label is accepted only if the ACL allows traffic (O(action=allow), O(action=allow-related)) or samples it (O(sample_new),
        O(sample_est)). If the ACL has a label, its packet samples are identified by the label instead of their C(metadata) number.
    type: int
  sample_new:
    description:
      - The packet sampling settings for new connections that match the ACL. By default, new connections are not sampled.
      - Requires OVN 24.09 or later.
    type: dict
    suboptions:
      metadata:
        description:
          - A number that identifies the ACL in its packet samples (the IPFIX observation point ID), from V(1) to V(4294967295). ACLs that
            use the same number must also use the same sample collectors.
        type: int
      collectors:
        description:
          - The IDs of the collectors that receive the samples. See M(overlay.ovn.sample_collector). The list replaces the existing list.
            Required when enabling sampling.
        type: list
        elements: int
  sample_est:
    description:
      - The packet sampling settings for established connections that the ACL allowed. By default, established connections are not sampled.
      - Requires OVN 24.09 or later.
    type: dict
    suboptions:
      metadata:
        description:
          - A number that identifies the ACL in its packet samples (the IPFIX observation point ID), from V(1) to V(4294967295). ACLs that
            use the same number must also use the same sample collectors.
        type: int
      collectors:
        description:
          - The IDs of the collectors that receive the samples. See M(overlay.ovn.sample_collector). The list replaces the existing list.
            Required when enabling sampling.
        type: list
        elements: int
  network_function_group:
    description:
      - The name of the network function group (a set of appliances, such as firewalls) through which OVN redirects the traffic that matches
        the ACL. See M(overlay.ovn.network_function_group). Requires O(action=allow) or O(action=allow-related).
      - Requires OVN 26.03 or later. Use an empty string to clear the value.
    type: str
  options:
    description:
      - Additional settings for the ACL, stored in its C(options) column. Each key is a boolean that defaults to V(false).
      - V(apply-after-lb) evaluates the ACL after load balancing, so that it matches backend addresses. Requires O(direction=from-lport).
        ACLs with this key are evaluated in a separate stage, with their own priority order.
      - V(log-related) also logs reply packets. Requires O(log=true) and a unique O(label).
      - V(persist-established) keeps established connections allowed when O(match) changes. Requires O(action=allow-related) and OVN 25.03
        or later.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the ACL.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
seealso:
  - module: overlay.ovn.logical_switch
  - module: overlay.ovn.address_set
  - module: overlay.ovn.meter
  - module: overlay.ovn.network_function_group
  - module: overlay.ovn.port_group
  - module: overlay.ovn.sample_collector
  - module: overlay.ovn.sampling_app
  - name: ovn-nb(5), ACL
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Allow HTTP and HTTPS traffic to the web servers
  overlay.ovn.acl:
    port_group: web
    direction: to-lport
    priority: 1000
    match: outport == @web && tcp.dst == {80, 443}
    action: allow-related

- name: Give the ACL an ID so that later edits to its match update it in place
  overlay.ovn.acl:
    port_group: web
    id: web-ports
    direction: to-lport
    priority: 1000
    match: outport == @web && tcp.dst == {80, 443}
    action: allow-related

- name: Drop and log all other IP traffic to the web servers
  overlay.ovn.acl:
    port_group: web
    direction: to-lport
    priority: 900
    match: outport == @web && ip
    action: drop
    log: true
    name: web-drop
    severity: notice

- name: Create a sample collector
  overlay.ovn.sample_collector:
    id: 1
    set_id: 100
    probability: 65535

- name: Sample new connections to the web servers
  overlay.ovn.acl:
    port_group: web
    direction: to-lport
    priority: 1000
    match: outport == @web && tcp.dst == {80, 443}
    sample_new:
      metadata: 1001
      collectors: [1]

- name: Delete an ACL from a logical switch
  overlay.ovn.acl:
    switch: sw0
    direction: from-lport
    priority: 100
    match: ip6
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
    - "  -- set ACL 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 'action=\"reject\"'"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: ACL to-lport 900 outport == @web && ip
      after_header: ACL to-lport 900 outport == @web && ip
      before: {action: drop}
      after: {action: reject}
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
    kinds: {ACL: {add: 1}}
    names: {add: ["ACL to-lport 900 outport == @web && ip"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add ACL to-lport 900 outport == @web && ip)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import ACL
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(ACL)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
