#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: ovs_ssl
short_description: Manage the TLS configuration of Open vSwitch
version_added: 0.1.0
description:
  - Creates, updates or deletes the single row of the C(SSL) table, which holds the paths of the private key and certificates for
    ovs-vswitchd, the host's database server and ovn-controller.
  - The module only stores the paths. It does not read the files or copy them to the host.
  - A missing file causes a warning, except for a CA certificate that O(bootstrap_ca_cert=true) fetches.
  - ovn-controller needs this TLS configuration for V(ssl:) southbound endpoints, unless its command line specifies the files.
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
  private_key:
    description:
      - The path of the host's PEM private key. Required when the TLS configuration is created.
    type: path
  certificate:
    description:
      - The path of the host's PEM certificate. Required when the TLS configuration is created.
    type: path
  ca_cert:
    description:
      - The path of the PEM CA certificate that is used to verify peers. Required when the TLS configuration is created.
    type: path
  bootstrap_ca_cert:
    description:
      - Whether to fetch the CA certificate from the first peer if the file O(ca_cert) does not exist. That peer is trusted without
        verification (trust on first use).
    type: bool
  external_ids:
    description:
      - Custom key-value metadata for the TLS configuration.
      - By default, keys that are not listed keep their values. Set a key to null to delete it.
    type: dict
seealso:
  - module: overlay.ovn.ovs_manager
  - module: overlay.ovn.chassis
  - name: ovs-vswitchd.conf.db(5), SSL
    description: Reference for the Open vSwitch database table and its columns.
    link: https://www.openvswitch.org/support/dist-docs/ovs-vswitchd.conf.db.5.html
"""

EXAMPLES = r"""
- name: Configure the private key and certificates of Open vSwitch
  overlay.ovn.ovs_ssl:
    private_key: /etc/openvswitch/key.pem
    certificate: /etc/openvswitch/cert.pem
    ca_cert: /etc/openvswitch/ca.pem

- name: Connect to the southbound database over TLS
  overlay.ovn.chassis:
    remote:
      - ssl:198.18.0.11:6642

- name: Delete the TLS configuration
  overlay.ovn.ovs_ssl:
    state: absent
"""

RETURN = r"""
commands:
  description: The equivalent C(ovs-vsctl) commands for the change. Empty if nothing changes.
  returned: unless O(report_rows=0)
  type: list
  elements: str
  sample: ["ovs-vsctl \\", "  -- set SSL 7d0c bootstrap_ca_cert=true"]
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample: [{"before_header": "SSL", "after_header": "SSL", "before": {"bootstrap_ca_cert": false}, "after": {"bootstrap_ca_cert": true}}]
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
    kinds: {SSL: {add: 1}}
    names: {add: ["SSL"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add SSL)."
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host.managers import SSL_ARGUMENTS, run_ssl

TASK = Task(SSL_ARGUMENTS, run_ssl)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
