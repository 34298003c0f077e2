#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: interconnect_database
short_description: Run the OVN interconnection databases on a host
version_added: 0.1.0
description:
  - Creates the interconnection northbound and southbound databases, a CA and a server certificate, and starts both servers with systemd.
    The servers accept TLS connections on ports 6645 and 6646.
  - The C(interconnect) role uses this module, and computes the options for a RAFT cluster.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
attributes:
  action_group:
    description: Use C(group/overlay.ovn.ovn) in C(module_defaults) to set the timeout of all modules once.
    support: full
    membership:
      - overlay.ovn.ovn
options:
  address:
    description:
      - The IP address on which the servers listen. Required if O(state=present).
    type: str
  sites:
    description:
      - The sites that may connect. Maps each site name to the PEM content of its CA certificates.
      - Sites that are not listed keep their access. To revoke access, set the value to null, which restarts the servers.
    type: dict
    default: {}
  members:
    description:
      - The PEM CA certificate of each database host, by IP address. If not set, the stored certificates are kept.
    type: dict
  cluster:
    description:
      - The RAFT membership changes to make before the servers start. Each item has the options of M(overlay.ovn.cluster_member).
    type: list
    elements: dict
    default: []
  renew:
    description:
      - Whether to replace the server's key and certificate even if no renewal is due. A certificate is renewed in its last year, or in the
        last third of a validity period shorter than three years, and at the latest 60 days before it expires.
    type: bool
    default: false
  certificate_days:
    description:
      - The validity period of a new server certificate, in days. By default, the certificate expires together with the host's CA.
    type: int
    version_added: 0.6.0
  convert:
    description:
      - Whether to convert the databases to the installed schemas if those are newer.
    type: bool
    default: false
  state:
    description:
      - With V(absent), the host leaves its RAFT clusters, and the services and keys are deleted. The database files are renamed and kept.
    type: str
    choices: [present, absent]
    default: present
  force:
    description:
      - Whether O(state=present) takes over systemd units and databases with data that this module did not create.
      - Whether O(state=absent) removes the databases without notifying the other members, even if sites still use them.
    type: bool
    default: false
  timeout:
    description:
      - The maximum time to wait for each command or daemon, in seconds.
    type: int
    default: 60
"""

EXAMPLES = r"""
- name: Start standalone interconnection databases for site east
  overlay.ovn.interconnect_database:
    address: 198.18.0.11
    sites:
      east: "{{ lookup('ansible.builtin.file', 'east-ca.pem') }}"

- name: Remove the host from the interconnection database cluster
  overlay.ovn.interconnect_database:
    state: absent
"""

RETURN = r"""
diff:
  description: The changes that the task made, or would make in check mode.
  returned: success
  type: list
  elements: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.features.interconnect.database import ARGUMENTS, RULES, run_interconnect_database
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module

TASK = Task(ARGUMENTS, run_interconnect_database, RULES)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
