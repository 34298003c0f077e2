#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _handover_ports
short_description: (internal) Keep the conntrack zones of moving routers on two gateways
version_added: 1.1.0
author:
  - overlay.ovn contributors (@overlay-ovn)
description:
  - This module is internal to the collection and can change in any release.
  - Creates disabled ports that make the current and the next gateway of a network keep the zones of its router. It skips networks on a
    managed bridge, chassis with the userspace datapath, and chassis that do not respond.
  - A database error causes only a warning. Check mode does nothing.
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.northbound
  - overlay.ovn.southbound
options:
  moves:
    description: The planned moves. If there are none, the module deletes the temporary rows of all gateway changes.
    type: list
    elements: dict
    default: []
    suboptions:
      network:
        description: The name of the network.
        type: str
        required: true
      source:
        description: The system ID of its active gateway.
        type: str
        required: true
      passing:
        description: Chassis that each receive the state, because each can become the gateway.
        type: list
        elements: str
        default: []
      ranked:
        description: Chassis of which the first one that responds receives the state.
        type: list
        elements: str
        default: []
  unreachable:
    description: The chassis that Ansible cannot connect to.
    type: list
    elements: str
    default: []
"""

EXAMPLES = r"""
- name: Prepare the move of net1 from host1 to host2
  overlay.ovn._handover_ports:
    moves: [{network: net1, source: host1, ranked: [host2]}]
"""

RETURN = r"""
copies:
  description: The C(operation), C(chassis) and C(routers) of each export and import, with its C(phase), V(before) or V(after) the move.
  returned: success
  type: list
  elements: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.gateway.handover_ports import ARGUMENTS, run_handover_ports

TASK = Task(ARGUMENTS, run_handover_ports)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
