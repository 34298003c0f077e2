#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _nat_state
short_description: (internal) Export or import the conntrack entries of routers
version_added: 1.1.0
author:
  - overlay.ovn contributors (@overlay-ovn)
description:
  - This module is internal to the collection and can change in any release. It works only with the kernel datapath.
  - The entries name the connections of users, so the task must set C(no_log).
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.open_vswitch
options:
  chassis:
    description: The system ID that the host must have.
    type: str
    required: true
  routers:
    description: The routers whose entries are copied.
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description: The name of the logical router.
        type: str
        required: true
      datapath:
        description: The UUID of its southbound datapath.
        type: str
        required: true
  replace:
    description: Whether an import replaces the entries that conflict with its own. Set this only while the routers are not active on the host.
    type: bool
    default: false
  zones:
    description: The RV(zones) of another host to import. Without this option, the module exports.
    type: dict
"""

EXAMPLES = r"""
- name: Export the entries of a router
  overlay.ovn._nat_state:
    chassis: host1
    routers: [{name: overlay-net1-lr, datapath: 1d3f1b5a-8d1c-5c0d-9a0a-6f5a5b1f2c11}]
  no_log: true
"""

RETURN = r"""
zones:
  description: The compressed UDP entries and open TCP connections of each zone.
  returned: after an export
  type: dict
created:
  description: The number of new entries.
  returned: after an import
  type: int
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host.nat_state import ARGUMENTS, run_nat_state

TASK = Task(ARGUMENTS, run_nat_state)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
