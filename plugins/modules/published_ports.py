#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: published_ports
short_description: Publish ports of OVN instances on a host's own addresses
version_added: 0.2.0
description:
  - Configures the host's side of the forwards and load balancers that have the C(host) option.
  - Writes DNAT rules to the nftables table C(inet overlay_ovn_bridge_published), which is loaded again at boot and when
    C(nftables.service) flushes the ruleset.
  - Fails if the host does not have the address or listens on one of the ports. If the port is already published, the module only warns.
requirements:
  - nftables
  - pyroute2 (Python library)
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
  forwards:
    description:
      - All forwards of this host, as M(overlay.ovn.networks_info) returns them in C(published_ports). An empty list deletes the rules.
    type: list
    elements: dict
    required: true
    suboptions:
      listen_address:
        description:
          - The IP address of the host at which clients connect.
        type: str
        required: true
      router_address:
        description:
          - The address of the network's router on the managed bridge.
          - It can be omitted only in check mode. The module then validates the address and ports, and reports a change.
        type: str
      bridge:
        description:
          - The name of the managed bridge. Required with O(forwards[].router_address).
        type: str
      ports:
        description:
          - The ports to publish.
        type: list
        elements: dict
        required: true
        suboptions:
          protocol:
            description:
              - The transport protocol of the ports.
            type: str
            choices: [tcp, udp]
            required: true
          listen_port:
            description:
              - The ports and port ranges, such as V(80) or V(8000-8010).
            type: list
            elements: str
            required: true
  timeout:
    description:
      - The maximum time to wait for the list of the host's addresses, in seconds.
    type: int
    default: 60
seealso:
  - module: overlay.ovn.network_forward
"""

EXAMPLES = r"""
- name: Send port 80 of the host to the router of a network
  overlay.ovn.published_ports:
    forwards:
      - listen_address: 198.18.0.11
        bridge: ovnbr0
        router_address: 10.173.0.100
        ports: [{protocol: tcp, listen_port: "80"}]

- name: Stop publishing ports
  overlay.ovn.published_ports:
    forwards: []
"""

RETURN = r"""
published:
  description: The published ports.
  returned: success
  type: list
  elements: str
  sample: ["198.18.0.11 tcp port 80,443"]
changes:
  description: The ports that the task adds and removes.
  returned: success
  type: list
  elements: str
conflicts:
  description: The warnings about published ports on which the host now listens, or whose address it no longer has.
  returned: success
  type: list
  elements: str
firewalls:
  description: The warnings about firewalls that drop the connections, with the commands that allow them.
  returned: success
  type: list
  elements: str
blocking_firewalls:
  description: The items of RV(firewalls) whose firewall has no rule that could accept a client.
  returned: success
  type: list
  elements: str
  version_added: 0.4.0
plan:
  description: Summary of the changes to files, units and rules.
  returned: unless O(forwards[].router_address) is omitted
  type: dict
diff:
  description: The changes to files, units and rules.
  returned: unless O(forwards[].router_address) is omitted
  type: list
  elements: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host.published_ports import ARGUMENTS, run_published_ports

TASK = Task(ARGUMENTS, run_published_ports)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
