#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: chassis_info
short_description: Get the configuration and state of an OVN chassis
version_added: 0.1.0
description:
  - Returns the OVN settings, bridges, bridge mappings, tunnels and ports of a host from its Open_vSwitch database.
  - With O(sb_connection), the module also returns the chassis registration and port bindings from the southbound database.
  - With O(expected), the module reports how the host differs from the desired settings.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes.info
  - overlay.ovn.attributes.open_vswitch_group
  - overlay.ovn.open_vswitch
  - overlay.ovn.southbound.tls
options:
  expected:
    description:
      - The desired chassis settings to compare the host with, as options of M(overlay.ovn.chassis). Omitted options are not compared.
      - C(system_id), C(remote) and C(encap_ip) are required if they are not configured on the host.
    type: dict
  sb_connection:
    description:
      - The endpoints of the southbound database. Without an endpoint, the chassis registration and port bindings are not returned.
      - If this option is not set, the comma-separated endpoints in the environment variable E(OVN_SB_DB) are used.
    type: list
    elements: str
notes:
  - Run the module on the host that you want to inspect.
seealso:
  - module: overlay.ovn.chassis
  - module: overlay.ovn.networks_info
"""

EXAMPLES = r"""
- name: Get the chassis state, including southbound data
  overlay.ovn.chassis_info:
    sb_connection:
      - tcp:198.18.0.11:6642
  register: here

- name: Show the remote chassis whose BFD session is not up
  ansible.builtin.debug:
    msg: "{{ here.tunnels | rejectattr('bfd', 'none') | rejectattr('bfd.state', 'equalto', 'up') | map(attribute='chassis') }}"

- name: Fail if the chassis settings have drifted
  overlay.ovn.chassis_info:
    expected:
      encap_ip:
        - 198.18.0.21
      bridge_mappings:
        physnet1: br-ex
  register: found
  failed_when: found.drift | length > 0
"""

RETURN = r"""
settings:
  description:
    - The host's current OVN settings, as a dictionary keyed by the option names of M(overlay.ovn.chassis). Settings for which that module
      has no option are omitted.
  returned: success
  type: dict
  sample: {system_id: host1, encap_ip: [198.18.0.21], encap_type: [geneve], bridge_mappings: {physnet1: br-ex}}
drift:
  description:
    - The differences between the host and O(expected), as a diff. Empty if the host matches or O(expected) is not set.
  returned: success
  type: list
  elements: dict
  sample: []
versions:
  description: The versions of OVN and Open vSwitch on the host.
  returned: success
  type: dict
  contains:
    ovn_controller:
      description: The version that C(ovn-controller --version) reports. Null if the program is not found.
      type: str
    open_vswitch:
      description: The Open vSwitch version, as recorded in the database by the Open vSwitch service.
      type: str
    database:
      description: The schema version of the host's Open vSwitch database, as recorded by the Open vSwitch service.
      type: str
vswitchd_is_behind:
  description:
    - Whether the Open vSwitch database contains changes that ovs-vswitchd has not applied yet. If the value stays V(true), the daemon is
      stopped or unresponsive.
  returned: success
  type: bool
  sample: false
registration:
  description: The registration of the chassis in the southbound database. Null if O(sb_connection) is not set.
  returned: success
  type: dict
  contains:
    registered:
      description: Whether a chassis with the host's system ID is registered.
      type: bool
    hostname:
      description: The host name of the registered chassis.
      type: str
    encaps:
      description: The registered tunnel endpoints of the chassis, each with C(type) and C(ip).
      type: list
      elements: dict
    nb_cfg:
      description: The latest northbound configuration sequence number that the chassis has applied.
      type: int
bridges:
  description: The host's Open vSwitch bridges, each with C(name), C(datapath_type), C(fail_mode) and C(ports).
  returned: success
  type: list
  elements: dict
  sample: [{name: br-int, datapath_type: system, fail_mode: secure, ports: [br-int]}]
bridge_mappings:
  description:
    - The host's mappings of physical networks to Open vSwitch bridges. Each item has the keys C(network), C(bridge) and C(exists) (whether
      the bridge exists).
  returned: success
  type: list
  elements: dict
  sample: [{network: physnet1, bridge: br-ex, exists: true}]
tunnels:
  description: The tunnels to other chassis.
  returned: success
  type: list
  elements: dict
  contains:
    name:
      description: The name of the tunnel interface.
      type: str
    chassis:
      description: The remote chassis of the tunnel.
      type: str
    type:
      description: The encapsulation type of the tunnel.
      type: str
    local_ip:
      description: The IP address of the local tunnel endpoint.
      type: str
    remote_ip:
      description: The IP address of the remote tunnel endpoint.
      type: str
    error:
      description: The error that ovs-vswitchd reports for the interface, or null if there is none.
      type: str
    statistics:
      description: The interface counters from Open vSwitch, such as C(rx_packets) and C(tx_dropped). The values can be a few seconds old.
      type: dict
    bfd:
      description:
        - The BFD status of the tunnel, with C(state), C(forwarding), C(diagnostic) and the number of state changes in C(flap_count).
        - Null if BFD is not enabled on the tunnel. OVN enables BFD only for failover between two or more gateways.
      type: dict
ports:
  description:
    - The OVN logical ports on this host. Ports with a host interface are listed first, followed by ports without one, such as gateway
      ports.
  returned: success
  type: list
  elements: dict
  contains:
    lsp:
      description: The name of the logical port.
      type: str
    interface:
      description: The name of the port's host interface. Null if the port does not need one.
      type: str
    error:
      description: The error that ovs-vswitchd reports for the interface, or null if there is none.
      type: str
    link_state:
      description: The link state of the interface, V(up) or V(down).
      type: str
    mtu:
      description: The MTU of the interface.
      type: int
    statistics:
      description: The interface counters from Open vSwitch, such as C(rx_packets) and C(tx_dropped). The values can be a few seconds old.
      type: dict
    installed:
      description: Whether ovn-controller has installed all flows of the interface.
      type: bool
    type:
      description:
        - The OVN port type, which is empty for the port of a VM or container. Null if O(sb_connection) is not set, or if the port does not
          exist in OVN.
      type: str
    chassis:
      description: The chassis that the port is bound to. Null if O(sb_connection) is not set, or if the port is unbound.
      type: str
    up:
      description: Whether the port is up. Null if O(sb_connection) is not set.
      type: bool
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host.chassis_info import ARGUMENTS, run_chassis_info

TASK = Task(ARGUMENTS, run_chassis_info)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
