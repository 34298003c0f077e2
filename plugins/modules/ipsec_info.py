#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: ipsec_info
short_description: Check the IPsec encryption of the tunnels of an OVN chassis
version_added: 0.1.0
description:
  - Checks whether a chassis meets the requirements for IPsec, or whether its tunnels are encrypted.
  - To test a tunnel, the module sends empty UDP datagrams to the Geneve port of the other chassis.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes.info
  - overlay.ovn.attributes.open_vswitch_group
  - overlay.ovn.open_vswitch
options:
  check:
    description:
      - V(health) reports problems with the IPsec daemons, the certificate and the tunnels in RV(findings).
      - V(probe) sends test packets through all encrypted tunnels. Run it on all chassis before V(health), which otherwise warns about
        tunnels on which nothing was received.
      - V(requirements) fails if the datapath, the kernel, the routes or another IPsec configuration rule out tunnel encryption.
      - V(sending) waits until the host has sent encrypted packets to all O(peers).
      - V(receiving) also waits for encrypted packets from all O(peers). Run V(sending) on the peers first.
    type: str
    choices: [health, probe, requirements, sending, receiving]
    default: health
  address:
    description:
      - The tunnel address of this chassis, for O(check=requirements).
    type: str
  peers:
    description:
      - The tunnel addresses of the other chassis.
      - With O(check=health), list the chassis on which O(check=probe) has just run. Receiving nothing from one of them is an error.
    type: list
    elements: str
    default: []
  received_from:
    description:
      - For O(check=health), the value of RV(received_from) that O(check=probe) has just returned on this host. Packet counters restart
        whenever a connection gets new keys, so one reading can miss the test packets.
    type: list
    elements: str
    default: []
  since:
    description:
      - The value of RV(counters) from an earlier O(check=probe) on this host. Only packets that arrived after it count as received.
        Without this option, a tunnel that has worked once counts as receiving until it gets new keys.
    type: dict
    version_added: 0.2.0
"""

EXAMPLES = r"""
- name: Check that all tunnels are encrypted
  overlay.ovn.ipsec_info:
  register: ipsec
"""

RETURN = r"""
address:
  description: The tunnel address of this chassis.
  returned: if O(check=probe)
  type: str
counters:
  description: The packet counter of each security association, for O(since).
  returned: if O(check=probe)
  type: dict
  version_added: 0.2.0
received_from:
  description: The addresses from which this chassis has received encrypted packets.
  returned: if O(check=probe)
  type: list
  elements: str
findings:
  description: The problems found, each with an C(id), a C(severity), a C(message) and a C(remedy).
  returned: if O(check=health)
  type: list
  elements: dict
lines:
  description: A summary of the state of the tunnels.
  returned: if O(check=health)
  type: list
  elements: str
  sample: [2 of 2 tunnels are encrypted and connected]
"""

from ansible_collections.overlay.ovn.plugins.module_utils.features.ipsec.info import ARGUMENTS, run_ipsec_info
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module

TASK = Task(ARGUMENTS, run_ipsec_info)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
