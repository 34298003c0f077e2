#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: host_integration
short_description: (internal) Integrate the OVN services of a host with needrestart and systemd
version_added: 0.2.0
description:
  - Writes a file to C(/etc/needrestart/conf.d), so that package installations and library updates do not restart Open vSwitch and OVN.
    needrestart still lists the services as outdated.
  - That file is not written on a host that has neither apt nor needrestart.
  - On a chassis, also adds a drop-in to C(ovs-vswitchd.service), which deletes a C(flow-restore-wait) flag that ovn-controller has set.
    With that flag, no bridge forwards packets after a reboot until the host reaches the southbound database.
  - The drop-in also disables BFD on OVN's tunnels until ovn-controller enables it, so that a booting gateway attracts no traffic.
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
  component:
    description:
      - The services to exempt.
      - V(central) covers the database servers, ovn-northd and ovn-ic.
      - V(chassis) covers Open vSwitch, ovn-controller, the IPsec monitor and the collection's BGP daemon.
      - V(interconnect) covers the interconnection database servers.
    type: str
    required: true
    choices: [central, chassis, interconnect]
  state:
    description:
      - Use V(absent) after removing the component. It deletes these files and the collection's empty files and directories, and stops
        C(overlay-ovn-*) units whose unit files were deleted.
    type: str
    choices: [present, absent]
    default: present
  timeout:
    description:
      - The maximum time to wait for systemd, in seconds.
    type: int
    default: 60
seealso:
  - ref: ansible_collections.overlay.ovn.docsite.guide_upgrades
    description: How to restart the services safely after a library update.
"""

EXAMPLES = r"""
- name: Keep needrestart from restarting Open vSwitch and ovn-controller
  overlay.ovn.host_integration:
    component: chassis
"""

RETURN = r"""
diff:
  description: The changes to files and units.
  returned: success
  type: list
  elements: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.features.host_integration import ARGUMENTS, run_host_integration
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module

TASK = Task(ARGUMENTS, run_host_integration)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
