#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: logical_router_port
short_description: Manage a port of an OVN logical router
version_added: 0.1.0
description:
  - Creates, updates or deletes a logical router port in the C(Logical_Router_Port) table of the OVN northbound database.
  - A logical router port is identified by its name, which is unique across the database. If the port exists on another router, the task
    fails instead of moving the port.
  - The module ignores the C(ipv6_prefix) and C(status) columns, which OVN maintains.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.northbound_group
  - overlay.ovn.state
  - overlay.ovn.replace
  - overlay.ovn.northbound
  - overlay.ovn.northbound.owner
  - overlay.ovn.previous
  - overlay.ovn.wait
options:
  name:
    description:
      - The name of the logical router port. To connect a logical switch, use the name as V(router-port) in the options of a switch port.
    type: str
    required: true
  router:
    description:
      - The name of the logical router that the port belongs to. Required with O(state=present), also for an existing port.
      - With O(state=absent), O(router) is optional. If set, the port is deleted only if it belongs to that router.
    type: str
  mac:
    description:
      - The MAC address of the logical router port. Required when creating the port.
    type: str
  networks:
    description:
      - The IP addresses of the logical router port, with prefix lengths, such as V(10.0.0.1/24). The list replaces the existing list.
      - Before OVN 25.03, at least one address is required when creating the port. Newer releases allow a port with only its IPv6 link-local
        address.
    type: list
    elements: str
  peer:
    description:
      - The name of the peer port, for a direct connection between two logical routers. Each of the two ports must name the other as its
        peer.
      - Use an empty string to clear the value.
    type: str
  enabled:
    description:
      - Whether the logical router port is administratively enabled and forwards packets. OVN's default is V(true).
    type: bool
  ha_chassis_group:
    description:
      - The name of the HA chassis group that provides the gateways of the router port. Setting a group makes the port a distributed gateway
        port, and OVN then ignores any chassis set with M(overlay.ovn.gateway_chassis).
      - Use an empty string to clear the value.
    type: str
  dhcp_relay:
    description:
      - The name of the DHCP relay that forwards DHCPv4 requests from the switch connected to the router port. See
        M(overlay.ovn.dhcp_relay). Requires OVN 24.09 or later.
      - Use an empty string to clear the value.
    type: str
  ipv6_ra_configs:
    description:
      - The IPv6 router advertisement settings of the logical router port.
      - V(address_mode) is V(slaac) (clients derive addresses from the prefix), V(dhcpv6_stateful) (clients get addresses from DHCPv6) or
        V(dhcpv6_stateless) (SLAAC for addresses, DHCPv6 for other settings). Without V(address_mode), the port sends no advertisements.
      - V(send_periodic) enables unsolicited advertisements. The time between them ranges from V(min_interval) (at least V(3) seconds,
        default V(200)) to V(max_interval) (V(4) to V(1800) seconds, default V(600)).
      - V(mtu) is the advertised MTU, at least V(1280) bytes.
      - V(rdnss) is the address of one DNS server.
      - V(dnssl) is a comma-separated list of DNS search domains.
      - V(router_preference) is V(HIGH), V(MEDIUM) or V(LOW).
      - V(route_info) lists the routes to advertise, such as V(HIGH-fd42:1::/48,LOW-fd42:2::/48).
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
  options:
    description:
      - Additional settings for the logical router port, stored in its C(options) column. Boolean keys take V(true) or V(false).
      - V(gateway_mtu) is the maximum size of outgoing packets, from V(68) to V(65535) bytes. OVN answers larger packets with an ICMP error,
        unless they match the expression in V(gateway_mtu_bypass).
      - On VLAN-backed networks, packets can reach the gateway chassis over the physical network instead of a tunnel. Either change
        V(redirect-type) on the gateway port from V(overlay) (the default) to V(bridged), or enable V(reside-on-redirect-chassis) on the
        port that faces the instances.
      - In OVN 24.09, V(centralize_routing) performs all routing for the network of a gateway port on the gateway chassis. Later releases
        decide this automatically.
      - V(route_table) selects the routing table for packets that enter through the port. See M(overlay.ovn.static_route).
      - V(prefix_delegation) requests a delegated IPv6 prefix through a gateway port, and V(prefix) assigns a delegated prefix to the port.
      - V(mcast_flood) forwards all multicast traffic to the port.
      - V(routing-protocols) is a comma-separated list of V(BGP) and V(BFD). OVN redirects these protocols to a routing daemon on the switch
        port named in V(routing-protocol-redirect) (OVN 24.09 or later).
      - Three keys override the router's dynamic routing settings for this port. They are V(dynamic-routing-redistribute) (OVN 25.03 or
        later), V(dynamic-routing-redistribute-local-only) (OVN 25.09 or later) and V(dynamic-routing-no-learning) (OVN 26.03 or later).
      - V(dynamic-routing-maintain-vrf) lets ovn-controller manage the VRF.
      - V(dynamic-routing-port-name) restricts route learning to the interface of the named port.
      - V(ic-route-tag) (string) tags the routes that the port advertises through OVN interconnection (OVN 25.03 or later).
      - V(ic-route-filter-tag) (string) stops the port from learning interconnection routes with the given tag (OVN 25.03 or later).
      - V(ic-route-filter-adv) and V(ic-route-filter-learn) list the prefixes that interconnection may advertise and learn (OVN 25.09 or
        later).
      - V(ic-route-deny-adv) and V(ic-route-deny-learn) list the prefixes that interconnection must not advertise or learn (OVN 26.03 or
        later).
      - V(requested-chassis) binds a transit router port to a remote chassis (OVN 25.03 or later).
      - V(requested-tnl-key) requests a specific tunnel key for the port, from V(1) to V(32767).
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the logical router port.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
seealso:
  - module: overlay.ovn.logical_router
  - module: overlay.ovn.ha_chassis_group
  - module: overlay.ovn.gateway_chassis
  - name: ovn-nb(5), Logical_Router_Port
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create an internal router port that sends IPv6 router advertisements
  overlay.ovn.logical_router_port:
    name: r0-sw0
    router: r0
    mac: 00:16:3e:00:00:01
    networks: [10.0.0.1/24, fd42::1/64]
    ipv6_ra_configs:
      address_mode: slaac
      send_periodic: true

- name: Create an uplink port with gateway failover
  overlay.ovn.logical_router_port:
    name: r0-uplink
    router: r0
    mac: 00:16:3e:00:00:02
    networks: [198.18.1.100/24]
    ha_chassis_group: gateways

- name: Delete the logical router port
  overlay.ovn.logical_router_port:
    name: r0-uplink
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
    - "  -- set Logical_Router_Port 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 'mac=\"00:16:3e:00:00:01\"'"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: Logical_Router_Port r0-sw0
      after_header: Logical_Router_Port r0-sw0
      before: {mac: "00:16:3e:00:00:09"}
      after: {mac: "00:16:3e:00:00:01"}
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
    kinds: {Logical_Router_Port: {add: 1}}
    names: {add: ["Logical_Router_Port r0-sw0"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Logical_Router_Port r0-sw0)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import LOGICAL_ROUTER_PORT
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(LOGICAL_ROUTER_PORT)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
