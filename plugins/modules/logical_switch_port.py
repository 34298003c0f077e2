#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: logical_switch_port
short_description: Manage a port of an OVN logical switch
version_added: 0.1.0
description:
  - Creates, updates or deletes a logical switch port in the C(Logical_Switch_Port) table of the OVN northbound database.
  - A logical switch port is identified by its name, which is unique across the database. If the port exists on another switch, the task
    fails instead of moving the port.
  - The module ignores the columns that OVN maintains, which are C(up), C(dynamic_addresses), and C(tag) if it is derived from
    O(tag_request).
notes:
  - A duplicate IP address on a switch causes a warning, or an error with O(strict=true). If the database has more than 1,000 ports, the
    module skips the comparison with existing ports, unless O(strict=true) is set or the task lists more than 50 ports.
  - Before OVN 26.03.2, a port keeps its VLAN when O(tag_request) is set to V(0). To remove the tag, delete the port and create it again.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.northbound_group
  - overlay.ovn.state
  - overlay.ovn.append
  - overlay.ovn.replace
  - overlay.ovn.northbound
  - overlay.ovn.northbound.owner
  - overlay.ovn.previous
  - overlay.ovn.wait
options:
  name:
    description:
      - The name of the logical switch port. For a VM or container, the name must match the C(iface-id) of its Open vSwitch interface.
      - Avoid backslashes and double quotes, which ovn-northd does not escape in some flows, such as those of distributed NAT.
    type: str
    required: true
  switch:
    description:
      - The name of the logical switch that the port belongs to. Required with O(state=present), also for an existing port.
      - With O(state=absent), O(switch) is optional. If set, the port is deleted only if it belongs to that switch.
    type: str
  type:
    description:
      - The type of the logical switch port. An empty string, the default for a new port, means the interface of a VM or container (VIF).
      - V(router) connects to a logical router and requires V(router-port) in O(options).
      - V(switch) connects to the port of another logical switch that is set in O(peer) (OVN 25.03 or later).
      - V(localnet) connects to the physical network named by V(network_name) in O(options), on every chassis that has a bridge mapping for
        that network.
      - V(l2gateway) connects to the physical network only on the chassis named by V(l2gateway-chassis).
      - V(vtep) connects to a hardware VTEP gateway.
      - V(localport) is a port that exists on every chassis with the same address.
      - V(external) represents a device outside OVN that receives services such as DHCP from O(ha_chassis_group).
      - V(virtual) represents a virtual IP address that moves between other ports.
      - V(remote) represents a port in another availability zone. The OVN interconnection daemon (ovn-ic) creates remote ports.
    type: str
    choices:
      - ""
      - router
      - switch
      - localnet
      - localport
      - l2gateway
      - vtep
      - external
      - virtual
      - remote
  addresses:
    description:
      - The MAC and IP addresses of the device attached to the logical switch port. The list replaces the existing list.
      - Each item is normally a MAC address followed by any number of IP addresses.
      - The item V(unknown) makes the port receive packets for unknown MAC addresses. The item V(router) makes a port of O(type=router) use
        the addresses of the connected router port.
      - To let OVN assign addresses, add one of V(dynamic) (assigns the MAC and IP addresses), V(dynamic IP) (assigns only the MAC address)
        or V(MAC dynamic) (assigns only the IP addresses). Assigned IP addresses come from the V(subnet) or V(ipv6_prefix) setting of the
        switch.
    type: list
    elements: str
  port_security:
    description:
      - The MAC and IP addresses that the port is allowed to use for sending and receiving (anti-spoofing). The list replaces the existing
        list. An empty list disables port security.
      - Each item is a MAC address followed by any number of IP addresses with optional prefix lengths. An address whose host part is zero
        allows the whole subnet.
      - To allow a VRRP virtual router on the port, write V(VRRPv3 MAC), then any number of VRRP MAC addresses with optional prefix lengths
        (40 to 48), then the IP addresses.
    type: list
    elements: str
  peer:
    description:
      - The name of the peer port on another logical switch, for O(type=switch). Each of the two ports must name the other as its peer.
        Requires OVN 25.03 or later.
      - Use an empty string to clear the value.
    type: str
  parent_name:
    description:
      - The name of the parent logical switch port, for a container that runs inside a VM. Use the port of the VM, which then carries the
        container's traffic with a VLAN tag. Requires O(tag_request).
      - Use an empty string to clear the value.
    type: str
  tag_request:
    description:
      - The VLAN ID to request for the port, from V(0) to V(4095). For a container inside a VM (see O(parent_name)), the VLAN ID identifies
        the container's traffic, and V(0) lets OVN allocate an ID.
      - For V(localnet) and V(l2gateway) ports, the value is the VLAN ID on the physical network.
      - OVN copies the requested ID to O(tag).
    type: int
  tag:
    description:
      - The VLAN ID of the port, from V(1) to V(4095). It also sets O(tag_request), because OVN 26.03.2 and later clear a tag that was
        not requested. Set only one of the two options.
    type: int
  enabled:
    description:
      - Whether the logical switch port is administratively enabled and forwards packets. OVN's default is V(true).
    type: bool
  dhcpv4_options:
    description:
      - The name or UUID of the DHCP option set that OVN uses to answer DHCPv4 requests from the port. See M(overlay.ovn.dhcp_options).
      - Use an empty string to clear the value.
    type: str
  dhcpv6_options:
    description:
      - The name or UUID of the DHCP option set that OVN uses to answer DHCPv6 requests from the port. See M(overlay.ovn.dhcp_options).
      - Use an empty string to clear the value.
    type: str
  mirror_rules:
    description:
      - The names of the port mirrors that copy the traffic of the port. See M(overlay.ovn.mirror). The list replaces the existing list
        unless O(append=true). An empty list detaches all mirrors.
    type: list
    elements: str
  health_checks:
    description:
      - The health checks that monitor the VM or container attached to the port. The list replaces the existing list. An empty list deletes
        all health checks. Requires OVN 26.03 or later.
      - A health check is identified within its port by C(protocol), C(address) and C(port). OVN stores the check results in the database,
        but the module does not compare or return them.
    type: list
    elements: dict
    suboptions:
      protocol:
        description:
          - The protocol of the health check probes.
        type: str
        required: true
        choices:
          - tcp
          - udp
          - icmp
      address:
        description:
          - The IP address to probe. Must be one of the O(addresses) of the logical switch port.
        type: str
        required: true
      port:
        description:
          - The TCP or UDP port to probe, from V(1) to V(65535). Required unless the protocol is V(icmp).
        type: int
      src_ip:
        description:
          - The source IP address of the probes. Required when creating the health check.
        type: str
      options:
        description:
          - The timing and thresholds of the health check. V(interval) and V(timeout) are in seconds. The port is considered online after
            V(success_count) consecutive successful probes, and offline after V(failure_count) consecutive failed probes.
        type: dict
  ha_chassis_group:
    description:
      - The name of the HA chassis group that provides services such as DHCP to a port of O(type=external).
      - Use an empty string to clear the value.
    type: str
  options:
    description:
      - Additional settings for the logical switch port, stored in its C(options) column. The supported keys depend on O(type). Boolean keys
        take V(true) or V(false).
      - For VM and container ports, V(requested-chassis) is a comma-separated list of the chassis that may bind the port, with the main
        chassis first.
      - V(activation-strategy) (V(rarp), V(garp), V(na)) selects the packets that activate the port on the destination chassis of a live
        migration.
      - V(qos_min_rate) and V(qos_max_rate) (bit/s) and V(qos_burst) (bits) shape the traffic that a VM or container sends.
      - V(hostname) sets the DHCPv4 host name.
      - V(iface-id-ver) must match the key of the same name on the Open vSwitch interface.
      - V(vif-plug-type) and V(vif-plug-mtu-request) let OVN attach the interface.
      - V(mcast_flood) forwards all multicast traffic to the port.
      - V(mcast_flood_reports) forwards all multicast membership reports to the port.
      - V(force_fdb_lookup) (boolean) makes a port with the address C(unknown) use learned MAC addresses instead of configured ones (OVN
        24.09 or later).
      - V(disable_garp_rarp) (boolean) disables gratuitous ARP and RARP announcements for the port (OVN 24.09 or later).
      - V(disable_arp_nd_rsp) (boolean) stops OVN from answering ARP and neighbour discovery requests for the port (OVN 24.09 or later).
      - V(ct-zone-limit) (integer) limits the number of tracked connections of the port (OVN 24.09 or later).
      - V(pkt_clone_type), if set to V(mc_unknown), copies packets sent to the port to all ports with the address C(unknown) (OVN 24.09 or
        later).
      - V(lsp_learn_fdb) (boolean) controls whether OVN learns source MAC addresses on the port (OVN 26.03 or later).
      - V(receive_multicast) (boolean) controls whether the port receives multicast traffic (OVN 26.03 or later).
      - V(is-nf) (boolean) marks a port of a network function, and V(nf-linked-port) names the function's second port (OVN 26.03 or later).
      - For V(router) ports, V(router-port) is the name of the connected logical router port.
      - V(arp_proxy) lists the addresses for proxy ARP.
      - V(enable_router_port_acl) enables connection tracking for ACLs on a port connected to a distributed gateway port (OVN 24.03 or
        later). Before OVN 24.03.8, 25.03.3 and 25.09.3, it can drop replies from a C(localnet) port.
      - For V(router) ports, V(nat-addresses) sets the addresses to announce with gratuitous ARP. Use V(router) for all external addresses
        of the router, or a MAC address followed by IPv4 addresses.
      - V(exclude-lb-vips-from-garp) omits load balancer addresses, and V(exclude-router-ips-from-garp) omits the router's own addresses
        (OVN 25.09 or later).
      - For V(localnet) and V(l2gateway) ports, V(network_name) is the name of the physical network, and V(l2gateway-chassis) is the chassis
        of the layer 2 gateway.
      - V(ethtype) is the VLAN type, V(802.1q) or V(802.1ad).
      - V(localnet_learn_fdb) enables MAC address learning.
      - For V(virtual) ports, V(virtual-ip) is the virtual IP address, and V(virtual-parents) is a comma-separated list of the ports that
        may claim the address.
      - For V(vtep) ports, V(vtep-physical-switch) and V(vtep-logical-switch) name the VTEP gateway and its logical switch.
      - V(requested-tnl-key) requests a specific tunnel key for the port, from V(1) to V(32767).
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the logical switch port.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
seealso:
  - module: overlay.ovn.logical_switch
  - module: overlay.ovn.dhcp_options
  - module: overlay.ovn.network_nic
  - name: ovn-nb(5), Logical_Switch_Port
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create an instance port with port security
  overlay.ovn.logical_switch_port:
    name: c1-eth0
    switch: sw0
    addresses: [00:16:3e:00:00:11 10.0.0.11 fd42::11]
    port_security: [00:16:3e:00:00:11 10.0.0.11 fd42::11]
    dhcpv4_options: sw0-v4
    options:
      requested-chassis: host1

- name: Connect the switch to a router
  overlay.ovn.logical_switch_port:
    name: sw0-r0
    switch: sw0
    type: router
    addresses: [router]
    options:
      router-port: r0-sw0

- name: Connect the switch to the physical network UPLINK
  overlay.ovn.logical_switch_port:
    name: sw0-uplink
    switch: sw0
    type: localnet
    addresses: [unknown]
    options:
      network_name: UPLINK

- name: Create a nested container port with a VLAN ID that OVN allocates
  overlay.ovn.logical_switch_port:
    name: c1-inner
    switch: sw0
    parent_name: c1-eth0
    tag_request: 0
    addresses: [00:16:3e:00:00:12 10.0.0.12]

- name: Check the health of the web server every five seconds
  overlay.ovn.logical_switch_port:
    name: c1-eth0
    switch: sw0
    health_checks:
      - protocol: tcp
        address: 10.0.0.11
        port: 80
        src_ip: 10.0.0.2
        options:
          interval: 5

- name: Delete a port without specifying its switch
  overlay.ovn.logical_switch_port:
    name: c1-inner
    state: absent
"""

RETURN = r"""
commands:
  description: The equivalent C(ovn-nbctl) command for the change, with one line per operation. Empty if nothing changes.
  returned: unless O(report_rows=0)
  type: list
  elements: str
  sample:
    - "ovn-nbctl \\"
    - "  -- --id=4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 create Logical_Switch_Port 'name=\"c1-eth0\"' \\"
    - "  -- add Logical_Switch 0b1f4c0e-5a53-5d0e-8d8e-6a9f2f3b7c21 ports 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: Logical_Switch_Port c1-eth0
      after_header: Logical_Switch_Port c1-eth0
      before: {}
      after: {name: c1-eth0, parent: Logical_Switch sw0}
plan:
  description:
    - Summary of the database rows that the task creates (C(add)), updates (C(change)) and deletes (C(destroy)). In check mode, it shows
      what would change.
    - The key C(kinds) counts the changes for each database table. The key C(names) lists the names of the affected objects, up to 20 for
      each action. The key C(text) is a one-line summary.
  returned: success
  type: dict
  sample:
    add: 1
    change: 0
    destroy: 0
    kinds: {Logical_Switch_Port: {add: 1}}
    names: {add: ["Logical_Switch_Port c1-eth0"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Logical_Switch_Port c1-eth0)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import LOGICAL_SWITCH_PORT
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(LOGICAL_SWITCH_PORT)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
