#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: tunnel_info
short_description: Test whether the tunnels of an OVN chassis carry packets
version_added: 0.2.0
description:
  - Sends test frames through the tunnels to other chassis, which discard them, and reports from which chassis packets arrive.
  - The test needs no BFD session and no logical network. It covers the tunnel addresses, firewalls and IPsec, but not the MTU.
  - Run the module three times on both ends, as in the example. The hosts then need not run it at the same moment.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes.info
  - overlay.ovn.attributes.open_vswitch_group
  - overlay.ovn.open_vswitch
options:
  peers:
    description:
      - The system IDs of the chassis to test. The host's own system ID is ignored.
    type: list
    elements: str
    required: true
  since:
    description:
      - The RV(counters) of an earlier run on this host. A tunnel is receiving if its counter has increased.
    type: dict
  wait_timeout:
    description:
      - Maximum number of seconds to keep sending. The module returns earlier when all tunnels are set up or, with O(since), receiving.
    type: int
    default: 10
"""

EXAMPLES = r"""
- name: Read the packet counters
  overlay.ovn.tunnel_info:
    peers: [host1, host2]
  register: before

- name: Send test frames
  overlay.ovn.tunnel_info:
    peers: [host1, host2]

- name: Find out which frames arrived
  overlay.ovn.tunnel_info:
    peers: [host1, host2]
    since: "{{ before.counters }}"
  register: after
"""

RETURN = r"""
running:
  description: Whether Open vSwitch is running and has an integration bridge.
  returned: success
  type: bool
counters:
  description: The number of packets that each tunnel has received, by remote address.
  returned: success
  type: dict
tunnels:
  description:
    - For each peer that has a tunnel, whether the tunnel is C(receiving). This is empty without O(since).
    - A tunnel that is not receiving also has its C(remote_ip), the C(ports) that it needs, whether the peer C(answers_ping), and in
      C(firewall) a message for each local firewall that blocks the ports.
  returned: success
  type: dict
  sample: {host2: {receiving: true}}
"""

from ansible_collections.overlay.ovn.plugins.module_utils.health.tunnel_probe import ARGUMENTS, run_tunnel_info
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module

TASK = Task(ARGUMENTS, run_tunnel_info)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
