# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _host_firewall
short_description: (internal) Allow the traffic of OVN in ufw and firewalld
version_added: 0.4.0
description:
  - This module is internal to the collection and may change without notice. Use the P(overlay.ovn.host_firewall#role) role instead.
options:
  ports:
    description: The ports to open for each source address, such as V(6081/udp) or V(esp).
    type: dict
    default: {}
  uplinks:
    description: The options of M(overlay.ovn.uplink) for each managed bridge.
    type: list
    elements: dict
    default: []
  forwards:
    description: The option C(forwards) of M(overlay.ovn.published_ports).
    type: list
    elements: dict
    default: []
  keep:
    description:
      - The kinds of rules that stay although the other options do not require them. The module deletes its other rules.
      - V(bridges) are all bridges that exist, and V(unlisted_bridges) are those of them that are not in O(uplinks).
    type: list
    elements: str
    choices: [databases, tunnels, bridges, unlisted_bridges]
    default: []
  keep_sources:
    description: The source addresses whose database rules stay.
    type: list
    elements: str
    default: []
author:
  - overlay.ovn contributors (@overlay-ovn)
"""

EXAMPLES = r"""
- name: Allow the traffic of OVN in ufw and firewalld
  overlay.ovn._host_firewall:
"""

RETURN = r"""
changes:
  description: The addresses and bridges whose rules changed. The diff has the commands.
  returned: success
  type: list
  elements: str
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host.host_firewall import ARGUMENTS, run_host_firewall

TASK = Task(ARGUMENTS, run_host_firewall)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
