#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: address_set
short_description: Manage an OVN address set
version_added: 0.1.0
description:
  - Creates, updates or deletes an address set in the C(Address_Set) table of the OVN northbound database.
  - The address set is identified by its name. Match expressions reference the address set as C($NAME).
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.northbound_group
  - overlay.ovn.state
  - overlay.ovn.append
  - overlay.ovn.replace
  - overlay.ovn.northbound
  - overlay.ovn.northbound.owner
  - overlay.ovn.previous
  - overlay.ovn.wait
options:
  name:
    description:
      - The name of the address set. The name can contain only letters, digits, V(_) and V(.), and must not begin with a digit.
    type: str
    required: true
  addresses:
    description:
      - The IP addresses, CIDR subnets or MAC addresses in the address set. All items must be of the same type (IPv4, IPv6 or MAC). The list
        replaces the existing list unless O(append=true).
      - An address can have an arbitrary bit mask, such as V(10.0.0.0/255.0.255.0) or V(00:16:3e:00:00:00/ff:ff:ff:00:00:00). Address bits
        outside the mask must be zero.
    type: list
    elements: str
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the address set.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
seealso:
  - module: overlay.ovn.acl
  - name: ovn-nb(5), Address_Set
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create an address set for the office networks
  overlay.ovn.address_set:
    name: office
    addresses: [10.20.0.0/16, 10.30.4.7]

- name: Add a subnet to the address set
  overlay.ovn.address_set:
    name: office
    addresses: [10.40.0.0/16]
    append: true

- name: Delete the address set
  overlay.ovn.address_set:
    name: office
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
    - "  -- set Address_Set 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 'addresses=[\"10.20.0.0/16\",\"10.30.4.7\"]'"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: Address_Set office
      after_header: Address_Set office
      before: {addresses: [10.20.0.0/16]}
      after: {addresses: [10.20.0.0/16, 10.30.4.7]}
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
    kinds: {Address_Set: {add: 1}}
    names: {add: ["Address_Set office"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Address_Set office)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import ADDRESS_SET
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(ADDRESS_SET)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
