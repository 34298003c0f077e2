#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: lxd_info
short_description: Read the network configuration of LXD or Incus
version_added: 0.1.0
description:
  - Reads the networks, ACLs, address sets, DNS zones and NICs of all projects from a running LXD or Incus daemon, and the chassis settings
    from Open vSwitch. The C(import_lxd) playbook converts the result to inventory variables.
  - Resources are returned in the format of the daemon's REST API, with their C(project) added.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes.info
  - overlay.ovn.attributes.open_vswitch_group
  - overlay.ovn.open_vswitch
options:
  socket:
    description:
      - The path of the daemon's Unix socket. By default, the module looks in the standard locations of Incus, LXD and the LXD snap.
    type: path
  resources:
    description:
      - Whether to also read the resources that are the same on all members of a cluster, such as ACLs, forwards and instances.
    type: bool
    default: true
notes:
  - The result can contain BGP passwords and DNS zone transfer keys. Set C(no_log) on the task.
  - O(timeout) also applies to each request to the daemon.
seealso:
  - module: overlay.ovn.lxd_connection
"""

EXAMPLES = r"""
- name: Read the network configuration of Incus
  overlay.ovn.lxd_info:
    socket: /var/lib/incus/unix.socket
  register: incus
  no_log: true
"""

RETURN = r"""
server:
  description:
    - The daemon's C(product), C(version), C(name), C(fingerprint), C(socket), OVN and BGP C(config), and whether it is C(clustered).
    - C(other_keys) lists the names, without the values, of the daemon's other network settings.
  returned: success
  type: dict
chassis:
  description: The host's C(system_id) and C(encap_ip), and in C(mappings) the Open vSwitch bridge and ports of each uplink.
  returned: success
  type: dict
networks:
  description:
    - The managed networks, each with its database C(id).
    - With O(resources=true), OVN networks also have C(hwaddr), C(forwards), C(load_balancers), C(load_balancer_pools) and C(peers).
  returned: success
  type: list
  elements: dict
members:
  description: The roles of each cluster member. Empty for a standalone daemon.
  returned: if O(resources=true)
  type: dict
acls:
  description: The network ACLs, each with its database C(id).
  returned: if O(resources=true)
  type: list
  elements: dict
address_sets:
  description: The address sets, each with its database C(id).
  returned: if O(resources=true)
  type: list
  elements: dict
zones:
  description: The DNS zones, each with its C(records).
  returned: if O(resources=true)
  type: list
  elements: dict
instances:
  description: The instances, each with its C(nics), including those from profiles, and their generated settings in C(volatile).
  returned: if O(resources=true)
  type: list
  elements: dict
projects:
  description: The projects, each with its C(name) and, in C(network_keys), the names of its network settings, limits and restrictions.
  returned: if O(resources=true)
  type: list
  elements: dict
integrations:
  description: The names of the network integrations, which connect Incus to other OVN deployments.
  returned: if O(resources=true)
  type: list
  elements: str
profiles:
  description: The profiles, each with its C(nics).
  returned: if O(resources=true)
  type: list
  elements: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.features.lxd.info import ARGUMENTS, run_lxd_info
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module

TASK = Task(ARGUMENTS, run_lxd_info)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
