#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: ovs_manager
short_description: Manage remote connections of the Open vSwitch database
version_added: 0.1.0
description:
  - Creates, updates or deletes a row of the C(Manager) table, which makes the host's Open vSwitch database listen on an address or connect
    to a remote manager.
  - A manager is identified by its O(target). The local Unix socket that ovn-controller and this collection use is always available.
  - Any client that can connect has full control of Open vSwitch on the host. Use TLS (M(overlay.ovn.ovs_ssl)) for all addresses except
    loopback.
requirements:
  - ovsdbapp (Python library), to wait until changes are applied
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.open_vswitch_group
  - overlay.ovn.state
  - overlay.ovn.replace
  - overlay.ovn.open_vswitch
  - overlay.ovn.open_vswitch.owner
options:
  target:
    description:
      - The address that the Open vSwitch database listens on or connects to. Put IPv6 addresses in square brackets.
      - To listen, use V(ptcp:[PORT][:ADDRESS]) for plain TCP or V(pssl:[PORT][:ADDRESS]) for TLS. The default is port V(6640) on all IPv4
        addresses. V([::]) listens on all IPv4 and IPv6 addresses.
      - To connect to a remote manager, use V(tcp:HOST[:PORT]) or V(ssl:HOST[:PORT]).
    type: str
    required: true
  connection_mode:
    description:
      - Whether the manager connection passes through the host's Open vSwitch bridges (V(in-band)) or uses a separate network
        (V(out-of-band)).
    type: str
    choices:
      - in-band
      - out-of-band
  inactivity_probe:
    description:
      - The idle time before an inactivity probe is sent on the connection, in milliseconds. V(0) disables probes. The Open vSwitch default
        is 5 seconds.
    type: int
  max_backoff:
    description:
      - The maximum time between connection attempts, in milliseconds. The value must be at least V(1000). The Open vSwitch default is 8
        seconds.
    type: int
  other_config:
    description:
      - Additional connection settings. The key V(dscp) sets the DSCP value of the connection's packets, from V(0) to V(63).
      - By default, keys that are not listed keep their values. Set a key to null to delete it.
    type: dict
  external_ids:
    description:
      - Custom key-value metadata for the manager connection.
      - By default, keys that are not listed keep their values. Set a key to null to delete it.
    type: dict
seealso:
  - module: overlay.ovn.ovs_ssl
  - name: ovs-vswitchd.conf.db(5), Manager
    description: Reference for the Open vSwitch database table and its columns.
    link: https://www.openvswitch.org/support/dist-docs/ovs-vswitchd.conf.db.5.html
"""

EXAMPLES = r"""
- name: Listen for database clients on the loopback address
  overlay.ovn.ovs_manager:
    target: ptcp:6640:127.0.0.1

- name: Connect to a remote manager over TLS
  overlay.ovn.ovs_manager:
    target: ssl:198.18.0.9:6640
    inactivity_probe: 60000

- name: Delete the connection to the remote manager
  overlay.ovn.ovs_manager:
    target: ssl:198.18.0.9:6640
    state: absent
"""

RETURN = r"""
commands:
  description: The equivalent C(ovs-vsctl) commands for the change. Empty if nothing changes.
  returned: unless O(report_rows=0)
  type: list
  elements: str
  sample: ["ovs-vsctl \\", "  -- set Manager 7d0c inactivity_probe=60000"]
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: Manager ssl:198.18.0.9:6640
      after_header: Manager ssl:198.18.0.9:6640
      before: {inactivity_probe: null}
      after: {inactivity_probe: 60000}
plan:
  description:
    - Summary of the database rows that the task creates (C(add)), updates (C(change)) and deletes (C(destroy)). In check mode, it shows
      what would change.
    - The key C(kinds) counts the changes for each type of object. The key C(names) lists the names of the affected objects, up to 20 for
      each action. The key C(text) is a one-line summary.
  returned: success
  type: dict
  sample:
    add: 1
    change: 0
    destroy: 0
    kinds: {Manager: {add: 1}}
    names: {add: ["Manager ssl:198.18.0.9:6640"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Manager ssl:198.18.0.9:6640)."
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host.managers import MANAGER_ARGUMENTS, run_manager

TASK = Task(MANAGER_ARGUMENTS, run_manager)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
