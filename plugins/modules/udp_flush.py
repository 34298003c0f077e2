#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: udp_flush
short_description: Make running UDP streams follow a changed forward, load balancer or NAT address
version_added: 0.3.0
description:
  - Deletes UDP entries from the connection tracking table of a chassis. The next packet of each stream gets the current translation.
  - The C(site) and C(undo) playbooks run this module when a network change needs it.
  - The module changes no configuration, so it never reports a change. If it cannot delete the entries, it warns.
  - Open vSwitch before 3.1 cannot select the entries, so the module deletes none there.
requirements:
  - Open vSwitch 3.1 or later, with the control socket of C(ovs-vswitchd) in the directory of the database socket
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.open_vswitch_group
  - overlay.ovn.open_vswitch
attributes:
  diff_mode:
    support: N/A
    details: The module changes no configuration.
options:
  streams:
    description:
      - The streams to delete. Each item needs at least one address, and selects the streams that match all of its options.
    type: list
    elements: dict
    required: true
    suboptions:
      source:
        description:
          - The client's address.
        type: str
      nat_source:
        description:
          - The client's address after SNAT.
        type: str
      destination:
        description:
          - The address to which the client sends.
        type: str
      port:
        description:
          - The port to which the client sends.
        type: int
      target:
        description:
          - The destination address after DNAT.
        type: str
  nb_cfg:
    description:
      - Wait until C(ovn-controller) has applied this sequence number of the northbound database. V(0) does not wait.
    type: int
    default: 0
  wait_timeout:
    description:
      - The maximum time to wait for O(nb_cfg), in seconds.
    type: int
    default: 30
seealso:
  - module: overlay.ovn.networks
"""

EXAMPLES = r"""
- name: Move syslog clients to the forward's new target
  overlay.ovn.udp_flush:
    streams: [{destination: 198.18.1.50, port: 514}]
"""

RETURN = r"""
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host.udp_flush import ARGUMENTS, run_udp_flush

TASK = Task(ARGUMENTS, run_udp_flush)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
