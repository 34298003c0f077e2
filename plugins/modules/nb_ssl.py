#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: nb_ssl
short_description: Manage the TLS settings of an OVN northbound database
version_added: 0.1.0
description:
  - Creates, updates or deletes the TLS configuration, which is the single row of the C(SSL) table in the OVN northbound database.
  - The module stores only the paths of the key and certificate files, and does not read or copy the files. Install the files on every
    database host.
  - The database servers use the C(SSL) table only if they were started with arguments such as C(--private-key=db:...), as they are by
    distribution packages.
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
  - overlay.ovn.server_tls
seealso:
  - module: overlay.ovn.nb_connection
  - module: overlay.ovn.nb_global
  - name: ovn-nb(5), SSL
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Configure the private key and certificates of the database servers
  overlay.ovn.nb_ssl:
    server_private_key: /etc/ovn/nb-key.pem
    server_certificate: /etc/ovn/nb-cert.pem
    server_ca_cert: /etc/ovn/ca.pem

- name: Accept only TLS 1.3
  overlay.ovn.nb_ssl:
    ssl_protocols: TLSv1.3

- name: Create a TLS listener for the database
  overlay.ovn.nb_connection:
    target: "pssl:6641:[::]"

- name: Delete the TLS configuration
  overlay.ovn.nb_ssl:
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
    - "  -- set SSL 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 'ssl_protocols=\"TLSv1.3\"'"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: SSL
      after_header: SSL
      before: {ssl_protocols: ""}
      after: {ssl_protocols: TLSv1.3}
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
    kinds: {SSL: {add: 1}}
    names: {add: ["SSL"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add SSL)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import SSL
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(SSL)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
