#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: nb_connection
short_description: Manage a listener or outgoing connection of the OVN northbound database
version_added: 0.1.0
description:
  - Creates, updates or deletes a database connection in the C(Connection) table of the OVN northbound database.
  - A connection is identified by O(target). The database servers use the C(Connection) table only if they were started with a
    C(--remote=db:...) argument, as they are by distribution packages.
  - The module warns if the server cannot open a new listener, for example because its command line already uses the port. The check takes
    up to 3 seconds. It is skipped in check mode, and for a RAFT cluster, whose servers do not report their listeners.
  - For TLS, the database servers need a private key and certificates. Configure them with M(overlay.ovn.nb_ssl) or on the server command
    line.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.northbound_group
  - overlay.ovn.state
  - overlay.ovn.replace
  - overlay.ovn.previous
  - overlay.ovn.northbound
  - overlay.ovn.northbound.owner
  - overlay.ovn.wait
options:
  target:
    description:
      - The endpoint that the northbound database servers listen on or connect to.
      - To listen, use V(ptcp:[PORT][:ADDRESS]) for plain TCP or V(pssl:[PORT][:ADDRESS]) for TLS. The default port is V(6640), but the OVN
        tools expect V(6641). Without an address, the servers listen on all IPv4 addresses. Use V([::]) for all IPv4 and IPv6 addresses.
      - For an outgoing connection, use V(tcp:HOST[:PORT]) or V(ssl:HOST[:PORT]).
      - Put IPv6 addresses in brackets.
    type: str
    required: true
  inactivity_probe:
    description:
      - The idle time, in milliseconds, after which the database server sends an inactivity probe to a client. V(0) disables probes.
      - The server's default is 5 seconds.
    type: int
  max_backoff:
    description:
      - The maximum delay between connection attempts, in milliseconds. Must be at least V(1000).
      - If no value is stored, the database server uses its built-in default.
    type: int
  other_config:
    description:
      - Additional settings for the database connection, stored in its C(other_config) column. V(dscp) sets the DSCP value of the
        connection's packets, from V(0) to V(63).
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the database connection.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
seealso:
  - module: overlay.ovn.nb_global
  - module: overlay.ovn.nb_ssl
  - name: ovn-nb(5), Connection
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Listen on all addresses with an inactivity probe of one minute
  overlay.ovn.nb_connection:
    target: "ptcp:6641:[::]"
    inactivity_probe: 60000

- name: Listen on the loopback address without TLS
  overlay.ovn.nb_connection:
    target: ptcp:6641:127.0.0.1

- name: Delete the listener for all addresses
  overlay.ovn.nb_connection:
    target: "ptcp:6641:[::]"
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
    - "  -- set Connection 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 inactivity_probe=60000"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: "Connection ptcp:6641:[::]"
      after_header: "Connection ptcp:6641:[::]"
      before: {inactivity_probe: null}
      after: {inactivity_probe: 60000}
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
    kinds: {Connection: {add: 1}}
    names: {add: ["Connection ptcp:6641:[::]"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Connection ptcp:6641:[::])."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.connection import NB_TASK as TASK


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
