#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: external_ports
short_description: Attach host interfaces and tunnels to OVN networks
version_added: 0.1.0
description:
  - Adds physical interfaces, VLAN interfaces, and GRE or VXLAN tunnels to the integration bridge of a chassis. A systemd unit sets up each
    interface again at boot.
  - Both lists must be complete. Ports that the same O(owner) attached earlier and that are no longer listed are detached. Interfaces that
    the module created are then deleted, and other interfaces get their original settings back.
  - The network options C(bridge_external_interfaces) and C(tunnels) of M(overlay.ovn.network) create the logical switch ports. They are
    named C(BASE-external-CHASSIS-INTERFACE), C(BASE-tunnel-NAME) for VXLAN and C(BASE-tunnel-NAME-REMOTE) for GRE, where BASE is the
    network's C(base_name).
notes:
  - A logical port that something else has already attached on the host is left unchanged.
  - In check mode on a host without Open vSwitch, the module only validates the options, interface names and addresses.
requirements:
  - ovsdbapp and pyroute2 (Python libraries)
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.open_vswitch_group
  - overlay.ovn.open_vswitch
  - overlay.ovn.open_vswitch.owner
options:
  interfaces:
    description:
      - All host interfaces to attach. An empty list detaches all of them.
    type: list
    elements: dict
    required: true
    suboptions:
      iface_id:
        description:
          - The name of the logical switch port to attach to.
        type: str
        required: true
      label:
        description:
          - The name of this list item in error messages. The default is its position in the list.
        type: str
      name:
        description:
          - The name of the interface, which must have no IP address and must not belong to a bridge or bond.
        type: str
        required: true
      parent:
        description:
          - The interface on which to create the VLAN interface. Requires C(vlan).
        type: str
      vlan:
        description:
          - The VLAN ID of the interface to create on C(parent).
        type: int
  tunnels:
    description:
      - All tunnels to create and attach. An empty list deletes all of them.
    type: list
    elements: dict
    required: true
    suboptions:
      iface_id:
        description:
          - The name of the logical switch port to attach to.
        type: str
        required: true
      label:
        description:
          - The name of this list item in error messages. The default is its position in the list.
        type: str
      protocol:
        description:
          - The encapsulation protocol of the tunnel.
        type: str
        required: true
        choices: [gre, vxlan]
      local:
        description:
          - The IP address of this host's end of the tunnel. Required for GRE.
        type: str
      if_local:
        description:
          - Whether to skip the tunnel, instead of failing, if the host does not have the address C(local).
        type: bool
        default: false
      remote:
        description:
          - The IP addresses of the other ends of the tunnel. GRE requires exactly one.
        type: list
        elements: str
      group:
        description:
          - The multicast group of a VXLAN tunnel without C(remote). The default is V(239.0.0.1).
        type: str
      interface:
        description:
          - The interface that carries the tunnel's packets. By default, the routing table decides.
        type: str
      id:
        description:
          - The VXLAN network identifier. The default is V(1).
        type: int
      port:
        description:
          - The UDP port of a VXLAN tunnel. The default is V(8472).
        type: int
      ttl:
        description:
          - The time to live of the tunnel's packets. The default is V(1) for multicast and V(64) otherwise.
        type: int
      mtu:
        description:
          - The MTU of the tunnel interface. By default, the kernel chooses it.
        type: int
seealso:
  - module: overlay.ovn.network
"""

EXAMPLES = r"""
- name: Connect an interface and a VXLAN tunnel to the network net1
  overlay.ovn.external_ports:
    interfaces:
      - {iface_id: overlay-net1-external-host1-eth2, name: eth2}
    tunnels:
      - {iface_id: overlay-net1-tunnel-office, protocol: vxlan, remote: [198.18.9.1], id: 42, port: 4789}

- name: Detach all external interfaces and delete all tunnels
  overlay.ovn.external_ports:
    interfaces: []
    tunnels: []
"""

RETURN = r"""
attached:
  description: The name of the host interface of each attached logical port. The names are null if Open vSwitch is not installed yet.
  returned: success
  type: dict
  sample: {overlay-net1-external-host1-eth2: eth2}
commands:
  description: The shell commands that are equivalent to the changes.
  returned: in diff mode, or if O(report_rows) is set
  type: list
  elements: str
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host.external_ports import ARGUMENTS, run_external_ports

TASK = Task(ARGUMENTS, run_external_ports)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
