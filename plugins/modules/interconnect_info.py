#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: interconnect_info
short_description: Get the state of the peerings with other OVN sites
version_added: 0.1.0
description:
  - Returns the gateways of all sites, the state of this site's peerings, and detected problems.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes.info
  - overlay.ovn.attributes.northbound_group
  - overlay.ovn.northbound
  - overlay.ovn.southbound
  - overlay.ovn.interconnect
seealso:
  - module: overlay.ovn.interconnect
"""

EXAMPLES = r"""
- name: Fail if a peering with another site has a problem
  overlay.ovn.interconnect_info:
  register: interconnection
  failed_when: interconnection.findings | length > 0
"""

RETURN = r"""
site:
  description:
    - The name of this site. Empty unless M(overlay.ovn.interconnect) has registered the site.
  type: str
  returned: success
gateways:
  description:
    - The site of each interconnection gateway, by chassis name.
  type: dict
  returned: success
peers:
  description:
    - The peerings, each with C(network), C(target_site), C(target_network), C(transit_switch), C(learned_routes), and the active chassis
      of both sites in C(gateway) and C(target_gateway).
    - C(learned_routes) lists only the prefixes of the other site that the network's router has a route to.
    - C(state) is V(up), V(down), or V(pending) if the other site has no matching peering. C(reason) explains why a peering is not up.
  type: list
  returned: success
  elements: dict
findings:
  description:
    - The detected problems, including peerings that are down or out of date.
  type: list
  returned: success
  elements: str
"""

from ansible_collections.overlay.ovn.plugins.module_utils.features.interconnect.info import ARGUMENTS, run_interconnect_info
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module

TASK = Task(ARGUMENTS, run_interconnect_info)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
