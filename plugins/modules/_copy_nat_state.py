#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _copy_nat_state
short_description: (internal) Copy conntrack entries between the hosts of a delegated loop
version_added: 1.1.0
author:
  - overlay.ovn contributors (@overlay-ovn)
description:
  - This action is internal to the collection and can change in any release.
  - An import receives the entries that earlier items of the loop have exported. A host that fails causes a warning, and is not contacted
    again for this move.
options:
  operation:
    description: Whether to read the host's entries, or to create entries on it.
    type: str
    choices: [export, import]
    required: true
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
  ovs_connection:
    description: The endpoints of the host's Open vSwitch database.
    type: list
    elements: str
"""

EXAMPLES = r"""
- name: Copy the entries of a router from host1 to host2
  overlay.ovn._copy_nat_state:
    operation: "{{ item.0 }}"
    chassis: "{{ item.1 }}"
    routers: [{name: overlay-net1-lr, datapath: 1d3f1b5a-8d1c-5c0d-9a0a-6f5a5b1f2c11}]
  loop: [[export, host1], [import, host2]]
  delegate_to: "{{ item.1 }}"
  no_log: true
"""

RETURN = r"""#"""
