#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: lxd_connection
short_description: Connect an LXD or Incus daemon to OVN
version_added: 0.1.0
description:
  - Sets the C(network.ovn.*) server configuration of a running LXD or Incus daemon, and links a TLS client certificate to the paths in
    C(/etc/ovn) where the daemon expects it. The daemon can then create its own OVN networks.
  - The host must be an OVN chassis, because the daemon reads the southbound database endpoints from Open vSwitch.
  - The previous configuration is saved in C(/etc/overlay-ovn/lxd.json).
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
attributes:
  action_group:
    description: Use C(group/overlay.ovn.ovn) in C(module_defaults) to set O(timeout) once.
    support: full
    membership:
      - overlay.ovn.ovn
options:
  socket:
    description:
      - The path of the daemon's Unix socket. By default, the module looks in the standard locations of Incus, LXD and the LXD snap.
    type: path
  endpoints:
    description:
      - The northbound database endpoints for the daemon, such as V(ssl:198.18.0.11:6641). Required unless O(state=absent).
    type: list
    elements: str
  integration_bridge:
    description:
      - The Open vSwitch bridge to which the daemon attaches the NICs of its instances.
    type: str
    default: br-int
  certificate_dir:
    description:
      - The directory that contains the client certificate C(cert.pem), its private key C(key.pem) and the CA certificate C(authority.pem).
      - Omit this option if the database does not use TLS, or if the daemon gets its certificate from another source.
    type: path
  restart:
    description:
      - Whether to restart C(incus.service) after the endpoints or the certificate files changed. Incus reads them only once.
      - Instances keep running during the restart. With V(false), the module prints a warning instead, and the next run with V(true)
        restarts Incus. LXD needs no restart.
    type: bool
    default: true
  force:
    description:
      - Whether to disconnect a daemon that has OVN networks, or to switch such a daemon to entirely different database servers.
      - With O(state=absent), V(true) also deletes the certificate links if the daemon does not answer on its socket. The server configuration
        of that daemon stays unchanged.
    type: bool
    default: false
  skip_if_stopped:
    description:
      - Whether to print a warning and change nothing, instead of failing, if the daemon is not running. Ignored with O(state=absent).
    type: bool
    default: false
  state:
    description:
      - V(prepared) only creates the certificate links. In a cluster, use it on every member before V(present), because all members of an
        Incus cluster connect as soon as one of them gets the endpoints.
      - V(absent) deletes the certificate links and restores the previous server configuration.
      - On a member of an LXD or Incus cluster, V(absent) keeps the server configuration, because all members share it.
    type: str
    choices: [present, prepared, absent]
    default: present
  timeout:
    description:
      - The timeout, in seconds, for each API request and for the restart of Incus.
    type: int
    default: 360
seealso:
  - module: overlay.ovn.lxd_info
  - module: overlay.ovn.pki_certificate
"""

EXAMPLES = r"""
- name: Connect Incus to the northbound database
  overlay.ovn.lxd_connection:
    endpoints: ["ssl:198.18.0.11:6641"]
    certificate_dir: /etc/ovn/pki/central/current
"""

RETURN = r"""
required_members:
  description: The cluster members that need O(state=prepared) first. Empty for a standalone daemon or a cluster that was already connected.
  returned: if the daemon is running, unless O(state=absent)
  type: list
  elements: str
  version_added: 0.2.0
restarted:
  description: Whether Incus was restarted.
  returned: success
  type: bool
server:
  description: The daemon's C(product) (V(lxd) or V(incus)), C(version), C(name) and certificate C(fingerprint), and whether it is C(clustered).
  returned: if the daemon is running, unless O(state=absent)
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.features.lxd.connection import ARGUMENTS, RULES, run_lxd_connection
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module

TASK = Task(ARGUMENTS, run_lxd_connection, RULES)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
