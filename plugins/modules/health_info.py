#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: health_info
short_description: (internal) Inspect the OVN daemons, tunnels and disks of a host
version_added: 0.1.0
author:
  - overlay.ovn contributors (@overlay-ovn)
description:
  - Collects the host measurements that the health checks of the C(status) playbook evaluate.
  - If a subset of the measurements cannot be read, the task succeeds, omits the subset and gives the reason in RV(errors).
extends_documentation_fragment:
  - overlay.ovn.attributes.info
  - overlay.ovn.attributes.open_vswitch_group
  - overlay.ovn.open_vswitch
options:
  gather:
    description:
      - The subsets of measurements to collect. Each subset is described under the return value of the same name.
      - V(carrier) was added in version 0.6.0.
    type: list
    elements: str
    choices: [northd, controller, vswitchd, ovsdb, disks, backup, switch, forwarding, carrier]
    required: true
  mtus:
    description:
      - The MTUs of overlay networks to test if O(gather) includes V(switch). For each MTU, the module pings every tunnel peer with an
        unfragmented packet of that size plus the encapsulation overhead.
    type: list
    elements: int
    default: []
  peers:
    description:
      - The chassis whose tunnels are probed and returned. Up to 32 other tunnels are returned if they have an error or BFD is down.
      - By default, all tunnels are probed and returned.
    type: list
    elements: str
    version_added: 0.3.0
  pings:
    description:
      - Pings to send from named network namespaces.
    type: list
    elements: dict
    version_added: 0.2.0
    default: []
    suboptions:
      netns:
        description: The name of the network namespace.
        type: str
        required: true
      address:
        description: The address to ping.
        type: str
        required: true
      size:
        description: The size of an IP packet with which to repeat an answered ping, in bytes.
        type: int
        version_added: 0.4.0
  uplinks:
    description:
      - The uplinks to inspect if O(gather) includes V(forwarding) or V(carrier).
    type: list
    elements: dict
    version_added: 0.2.0
    default: []
    suboptions:
      name:
        description: The name of the uplink in the bridge mappings.
        type: str
        required: true
      gateways:
        description: The addresses of the upstream router. The module sends ARP probes to the IPv4 address.
        type: list
        elements: str
        default: []
      vlan:
        description: The VLAN ID of the uplink.
        type: int
  namespaces:
    description:
      - The network namespace or container of each logical port, as in O(overlay.ovn.nics#module:nics[].netns).
    type: dict
    version_added: 0.5.0
  routers:
    description:
      - The logical routers through which to send test packets if O(gather) includes V(forwarding). The C(status) playbook computes
        this value. The format is internal and can change.
      - The module adds temporary flows for these packets, also in check mode. If it is interrupted, they expire after two minutes.
    type: dict
    version_added: 0.3.0
  services:
    description:
      - The NICs for which to test DHCP, DNS, full-size packets and inbound connections. The conditions and remarks of O(routers) apply.
    type: list
    elements: dict
    default: []
    version_added: 0.4.0
  addresses:
    description:
      - IP addresses that the host should have.
    type: list
    elements: str
    default: []
    version_added: 0.3.0
  wait_timeout:
    description:
      - The number of seconds to wait for a disconnected daemon to reconnect, for BFD sessions to come up, for missing flows, and for the
        carrier of an uplink.
    type: int
    default: 10
  run_folder:
    description:
      - The directory that contains the control sockets of the OVN daemons.
    type: path
    default: /var/run/ovn
  ovs_run_folder:
    description:
      - The directory that contains the control sockets of Open vSwitch.
    type: path
    default: /var/run/openvswitch
  log_folder:
    description:
      - The directory that contains the log files of the OVN daemons.
    type: path
    default: /var/log/ovn
  database_folder:
    description:
      - The directory that contains the OVN database files.
    type: path
    default: /var/lib/ovn
  upgrade_progress_file:
    description:
      - The file in which the C(upgrade) playbook records its progress.
    type: path
    default: /var/lib/overlay-ovn/upgrade.json
  backup_folder:
    description:
      - The directory that contains the database backups.
    type: path
    default: /var/backups/ovn
notes:
  - Run the module as root.
seealso:
  - module: overlay.ovn.cluster_info
  - module: overlay.ovn.sync_info
"""

EXAMPLES = r"""
- name: Test whether the underlay can carry a network with jumbo frames
  overlay.ovn.health_info:
    gather: [switch]
    mtus: [8942]
  register: health
  failed_when: health.paths | selectattr('failed_mtus') | length > 0
"""

RETURN = r"""
errors:
  description: For each subset that could not be read, the reason.
  returned: success
  type: dict
missing_addresses:
  description: The items of O(addresses) that the host does not have.
  returned: success
  type: list
  elements: str
  version_added: 0.3.0
routers:
  description: For each path in O(routers), the last C(stage) at which a test packet or its reply was seen.
  returned: if O(routers) is set and the integration bridge has its flows
  type: list
  elements: dict
  version_added: 0.3.0
  sample: [{stage: ANSWERED}]
services:
  description: For each NIC in O(services), whether each of its tests C(works), or V(null) if the NIC is not attached.
  returned: if O(services) is not empty and the integration bridge has its flows
  type: list
  elements: raw
  version_added: 0.4.0
  sample: [[{works: true}]]
northd:
  description: The state of ovn-northd. For a stopped or unresponsive daemon, only C(state) is returned.
  returned: if requested and readable
  type: dict
  contains:
    state:
      description: V(active), V(standby), V(paused), V(stopped) or V(unresponsive).
      type: str
    version:
      description: The version of the running daemon.
      type: str
    disconnected:
      description: The databases to which the daemon has no connection.
      type: list
      elements: str
    rejected:
      description: Whether a database rejected a transaction of the daemon while the task ran.
      type: bool
    last_error:
      description: The last transaction error logged in the past five minutes. V(null) if there were errors but the log is unreadable.
      type: str
controller:
  description: The state of ovn-controller, with the same keys as RV(northd). The normal C(state) is V(running).
  returned: if requested and readable
  type: dict
vswitchd:
  description: The C(state) of ovs-vswitchd, which is V(running), V(stopped) or V(unresponsive).
  returned: if requested and readable
  type: dict
ovsdb:
  description: The C(state) of the local Open vSwitch database server, with the same values as for RV(vswitchd).
  returned: if requested and readable
  type: dict
  version_added: 0.2.0
forwarding:
  description:
    - Whether the integration bridge has the flows of ovn-controller, the receive counters of the tunnels, and the logical ports whose
      interface is V(down), is V(missing) or has V(no carrier).
    - C(ports) has the interfaces of each logical port, and C(conntrack) the number of tracked connections and their limit.
    - C(stopped) lists the ports in O(namespaces) whose namespace does not exist, and C(mapping_warnings) the problems of the bridge mappings.
    - In C(uplinks), an uplink without a bridge is V(null). C(gateway_answers) is V(null) if no ARP probe was sent.
    - For an uplink on a Linux bridge, C(detached) names OVN's port if it has left the bridge, and C(firewalls) lists what drops its packets.
  returned: if requested and readable
  type: dict
  version_added: 0.2.0
  sample:
    bridge: br-int
    has_flows: true
    flow_restore_wait: false
    counters: {198.18.0.12: 5120}
    nics_down: {vm1: {name: tap0, state: down, mtu: 1442}}
    uplinks: {UPLINK: {bridge: br-ex, has_flows: true, interfaces: [{name: eth1, state: up, mtu: 1500}], gateway_answers: true}}
carrier:
  description:
    - The C(system_id) of the host, and the C(state) and C(interfaces) of each item of O(uplinks). Nothing is sent.
    - The state is V(failed) if every interface to the external network is down, is missing or has no carrier. On a Linux bridge, these are
      the bridge's physical ports. It is V(up) if one of them works, and V(unknown) if the interfaces do not show either.
  returned: if requested and readable
  type: dict
  version_added: 0.6.0
  sample: {system_id: host1, uplinks: {UPLINK: {state: failed, interfaces: [{name: eth1, state: no carrier}]}}}
pings:
  description:
    - The result of each item of O(pings). C(answered) is V(null) if the namespace does not exist. C(error) is set if nothing could be sent.
    - With O(pings[].size), C(large_lost) is V(true) if the large ping got neither a reply nor an ICMP error.
    - A failed ping has C(filtered) if the namespace may drop pings by itself, and C(multihomed) if it has several interfaces.
  returned: if O(pings) is not empty
  type: list
  elements: dict
  version_added: 0.2.0
  sample: [{answered: true, error: ""}]
disks:
  description: The size and free space, in bytes, of the file systems that hold the databases, logs and backups.
  returned: if requested and readable
  type: list
  elements: dict
  sample: [{path: /var/lib/ovn, size: 21474836480, free: 10737418240}]
backup:
  description: The name of the newest backup and its age in seconds, or V(null) if the host has no backup.
  returned: if requested and readable
  type: dict
  sample: {name: 20260101T120000Z, age: 3600}
switch:
  description:
    - The tunnels in the Open vSwitch database, and whether the chassis is configured to use TLS and to require the version of ovn-northd.
    - C(system_id), C(remote) and C(addresses) are the chassis settings. C(unbridged) has the tunnel addresses that the userspace
      datapath cannot use.
    - C(unfinished) is V(upgrade) or V(rollback) while one is in progress on the host.
    - C(missing_files) lists the configured TLS files, and C(foreign_addresses) the tunnel addresses, that the host does not have.
  returned: if requested and readable
  type: dict
  sample:
    tls: true
    match_northd_version: false
    tunnels: [{chassis: host2, type: geneve, local_ip: 198.18.0.11, remote_ip: 198.18.0.12, bfd: up, error: null}]
paths:
  description: For each tunnel, whether the peer answers a small ping, and the values of O(mtus) whose pings got no reply.
  returned: together with RV(switch), if pings can be sent
  type: list
  elements: dict
  sample: [{chassis: host2, remote_ip: 198.18.0.12, overhead: 58, answers: true, failed_mtus: [8942]}]
"""

from ansible_collections.overlay.ovn.plugins.module_utils.health.host import ARGUMENTS, run_health_info
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module

TASK = Task(ARGUMENTS, run_health_info)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
