#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: dhcp_relay
short_description: Manage an OVN DHCP relay
version_added: 0.1.0
description:
  - Creates, updates or deletes a DHCP relay in the C(DHCP_Relay) table of the OVN northbound database. Requires OVN 24.09 or later.
  - A DHCP relay forwards DHCPv4 requests from the ports of a logical switch to an external DHCP server.
  - To use the relay, set the C(dhcp_relay) option of M(overlay.ovn.logical_router_port). Then set V(dhcp_relay_port) in the C(other_config)
    option of M(overlay.ovn.logical_switch) to the switch port that connects to the router.
  - The DHCP relay is identified by its name. OVN allows duplicate names, so if more than one DHCP relay has the name, the task fails and
    lists their UUIDs.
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
      - The name of the DHCP relay. Use the name in the C(dhcp_relay) option of M(overlay.ovn.logical_router_port).
    type: str
    required: true
  servers:
    description:
      - The IPv4 address of the DHCP server to relay requests to, on port 67. OVN supports only one server. Required when creating the DHCP
        relay.
    type: str
  options:
    description:
      - Key-value pairs to store in the C(options) column of the DHCP relay. OVN reserves the column for future use and currently ignores
        it.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the DHCP relay.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
seealso:
  - module: overlay.ovn.logical_router_port
  - module: overlay.ovn.logical_switch
  - module: overlay.ovn.dhcp_options
  - name: ovn-nb(5), DHCP_Relay
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create a relay to the office DHCP server
  overlay.ovn.dhcp_relay:
    name: office
    servers: 198.18.1.67

- name: Enable the DHCP relay on the router port
  overlay.ovn.logical_router_port:
    name: r0-sw0
    router: r0
    mac: 00:16:3e:00:00:01
    networks: [10.0.0.1/24]
    dhcp_relay: office

- name: Send DHCP requests from the switch to the relaying router port
  overlay.ovn.logical_switch:
    name: sw0
    other_config:
      dhcp_relay_port: sw0-r0
"""

RETURN = r"""
commands:
  description: The equivalent C(ovn-nbctl) command for the change, with one line per operation. Empty if nothing changes.
  returned: unless O(report_rows=0)
  type: list
  elements: str
  sample:
    - "ovn-nbctl \\"
    - "  -- set DHCP_Relay 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 'servers=\"198.18.1.67\"'"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: DHCP_Relay office
      after_header: DHCP_Relay office
      before: {servers: 198.18.1.66}
      after: {servers: 198.18.1.67}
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
    kinds: {DHCP_Relay: {add: 1}}
    names: {add: ["DHCP_Relay office"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add DHCP_Relay office)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import DHCP_RELAY
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(DHCP_RELAY)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
