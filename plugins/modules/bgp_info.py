#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: bgp_info
short_description: List the prefixes that BGP should announce for OVN networks
version_added: 0.1.0
description:
  - Reads the northbound database and returns the prefixes that upstream routers need in order to reach the OVN networks.
  - As in LXD, the prefixes are the subnets without NAT, the NAT addresses (C(ipv4_nat_address) and C(ipv6_nat_address)), the listen
    addresses of forwards and load balancers, and the external routes of enabled NICs. Listen addresses inside a subnet with NAT are omitted.
  - The next hop of a prefix is the uplink address of its network's router. A prefix is omitted if the router has no uplink address of the
    same IP version.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes.info
  - overlay.ovn.attributes.northbound_group
  - overlay.ovn.northbound
seealso:
  - module: overlay.ovn.bgp_speaker
"""

EXAMPLES = r"""
- name: Read the prefixes to announce
  overlay.ovn.bgp_info:
  register: bgp
"""

RETURN = r"""
routes:
  description: For each uplink, a dictionary that maps each prefix to its next hop.
  returned: success
  type: dict
  sample: {"UPLINK": {"10.10.1.0/24": "198.18.1.100", "fd42:10:1::/64": "fd42:18:1::100"}}
evacuated:
  description: The system IDs of the evacuated chassis, which should announce no prefixes.
  returned: success
  type: list
  elements: str
  sample: [host2]
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.bgp_info import ARGUMENTS, run_bgp_info

TASK = Task(ARGUMENTS, run_bgp_info)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
