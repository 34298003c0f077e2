# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _underlay_firewall
short_description: (internal) Keep masqueraded traffic from the ports of OVN hosts
version_added: 0.4.0
description:
  - This module is internal to the collection and may change without notice. Use the P(overlay.ovn.underlay_firewall#role) role instead.
options:
  hosts:
    description: The addresses and subnets of all OVN hosts.
    type: list
    elements: str
    default: []
  keep_hosts:
    description: Add O(hosts) to the installed list instead of replacing it.
    type: bool
    default: false
  clients:
    description: Other addresses and subnets that may connect to the TCP ports.
    type: list
    elements: str
    default: []
  ports:
    description: The ports to protect, in the form V(6081/udp).
    type: list
    elements: str
    default: []
  bridges:
    description: Routed bridges besides the managed ones and those of container and VM managers.
    type: list
    elements: str
    default: []
  optional:
    description: Only warn if nftables is not installed.
    type: bool
    default: false
  best_effort:
    description: Only warn if a host that has never had the rules cannot load them.
    type: bool
    default: false
  state:
    description: Whether the host has the rules.
    type: str
    choices: [present, absent]
    default: present
author:
  - overlay.ovn contributors (@overlay-ovn)
"""

EXAMPLES = r"""
- name: Protect the Geneve port of two hosts
  overlay.ovn._underlay_firewall:
    hosts: [198.18.0.11, 198.18.0.12]
    ports: [6081/udp]
"""

RETURN = r"""
addresses:
  description: The addresses of this host that all hosts must protect.
  returned: if O(state=present)
  type: list
  elements: str
hosts:
  description: The addresses that the rules protect.
  returned: if O(state=present) and the host can have the rules
  type: list
  elements: str
forwards:
  description: Whether the host forwards packets, and can therefore masquerade them.
  returned: if O(state=present)
  type: bool
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host.underlay_firewall import ARGUMENTS, run_underlay_firewall

TASK = Task(ARGUMENTS, run_underlay_firewall)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
