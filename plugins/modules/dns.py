#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: dns
short_description: Manage a set of OVN DNS records
version_added: 0.1.0
description:
  - Creates, updates or deletes a DNS record set in the C(DNS) table of the OVN northbound database.
  - OVN has no name column for a DNS record set, so the module stores the name in C(external_ids:overlay_name) and uses it to identify the
    row.
  - To answer DNS queries on a logical switch, list the record set in the C(dns_records) option of M(overlay.ovn.logical_switch).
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
      - The name of the DNS record set. Use the name in the C(dns_records) option of M(overlay.ovn.logical_switch).
    type: str
    required: true
  records:
    description:
      - A dictionary that maps DNS names to IP addresses. Write multiple addresses as a YAML list, or separate them with spaces or commas.
        For reverse (PTR) records under V(in-addr.arpa) and V(ip6.arpa), the value is a host name.
      - DNS names are converted to lowercase, as OVN requires.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
  options:
    description:
      - Additional settings for the DNS record set, stored in its C(options) column. Requires OVN 24.03 or later.
      - If V(ovn-owned) is V(true), OVN itself rejects a query when the name has no address of the requested type, such as an AAAA query for
        an IPv4-only name. Clients then do not have to wait for a timeout.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the DNS record set.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
seealso:
  - module: overlay.ovn.logical_switch
  - name: ovn-nb(5), DNS
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create DNS records for two instances
  overlay.ovn.dns:
    name: sw0
    records:
      c1.ovn: 10.0.0.11 fd42::11
      c2.ovn: 10.0.0.12 fd42::12
      11.0.0.10.in-addr.arpa: c1.ovn

- name: Serve the DNS records on a logical switch
  overlay.ovn.logical_switch:
    name: sw0
    dns_records: [sw0]

- name: Delete one DNS record and keep the others
  overlay.ovn.dns:
    name: sw0
    records:
      c2.ovn:
"""

RETURN = r"""
commands:
  description: The equivalent C(ovn-nbctl) command for the change, with one line per operation. Empty if nothing changes.
  returned: unless O(report_rows=0)
  type: list
  elements: str
  sample:
    - "ovn-nbctl \\"
    - "  -- set DNS 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 'records={\"c1.ovn\"=\"10.0.0.11\"}'"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: DNS sw0
      after_header: DNS sw0
      before: {records: {c1.ovn: 10.0.0.11, c2.ovn: 10.0.0.12}}
      after: {records: {c1.ovn: 10.0.0.11}}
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
    kinds: {DNS: {add: 1}}
    names: {add: ["DNS sw0"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add DNS sw0)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import DNS
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(DNS)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
