#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: logical_switch
short_description: Manage an OVN logical switch
version_added: 0.1.0
description:
  - Creates, updates or deletes a logical switch in the C(Logical_Switch) table of the OVN northbound database.
  - The logical switch is identified by its name. OVN allows duplicate names, so if more than one logical switch has the name, the task
    fails and lists their UUIDs.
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
  - overlay.ovn.datapaths
options:
  name:
    description:
      - The name of the logical switch.
    type: str
    required: true
  other_config:
    description:
      - Additional settings for the logical switch, stored in its C(other_config) column.
      - For dynamic address assignment, set V(subnet) to an IPv4 subnet such as V(10.0.0.0/24), and V(ipv6_prefix) to a prefix such as
        V(fd42::).
      - V(exclude_ips) lists addresses and ranges that OVN must not assign, such as V(10.0.0.1 10.0.0.100..10.0.0.199).
      - V(mac_only) assigns only MAC addresses.
      - V(dhcp_relay_port) names the switch port that connects to a router port with a DHCP relay (OVN 24.09 or later).
      - V(mcast_snoop) enables multicast snooping, which forwards multicast traffic only to group members.
      - V(mcast_flood_unregistered) floods traffic for groups without members.
      - V(mcast_table_size) is the maximum number of groups (V(1) to V(32766), default V(2048)).
      - V(mcast_idle_timeout) is the lifetime of an idle group (V(15) to V(3600) seconds, default V(300)).
      - V(mcast_querier) sends multicast membership queries from the addresses V(mcast_eth_src), V(mcast_ip4_src) and V(mcast_ip6_src).
      - V(mcast_query_interval) is the time between queries (V(1) to V(3600) seconds), and V(mcast_query_max_response) is the maximum
        response time (V(1) to V(10) seconds).
      - V(fdb_age_threshold) is the lifetime of learned MAC addresses in seconds (OVN 23.09 or later).
      - V(ct-zone-limit) is the maximum number of tracked connections per port (OVN 24.09 or later). For V(fdb_age_threshold) and
        V(ct-zone-limit), V(0) means unlimited.
      - V(vlan-passthru) allows VLAN-tagged frames. If V(broadcast-arps-to-all-routers) is V(false), ARP requests for unknown addresses are
        sent only to ports with the address C(unknown) (OVN 23.06 or later).
      - V(enable-stateless-acl-with-lb) lets stateless ACLs work together with load balancers (OVN 25.09 or later).
      - V(dynamic-routing-vni) connects the switch to the EVPN domain with the given VNI, from V(0) to V(16777215) (OVN 25.09 or later).
      - V(dynamic-routing-redistribute) selects whether EVPN advertises MAC addresses (V(fdb)), IP addresses (V(ip)) or both.
      - V(dynamic-routing-fdb-prefer-local) (boolean) prefers OVN's own MAC table entries to those learned through EVPN.
      - V(dynamic-routing-arp-prefer-local) (boolean) prefers OVN's own neighbour entries to those learned through EVPN (OVN 26.03
        only).
      - V(dynamic-routing-bridge-ifname), V(dynamic-routing-vxlan-ifname) and V(dynamic-routing-advertise-ifname) name the host's bridge,
        VXLAN and advertisement interfaces for EVPN (OVN 26.03 or later).
      - V(requested-tnl-key) requests a specific tunnel key for the switch, from V(1) to V(16777215).
      - The interconnection daemon ovn-ic sets the keys V(interconn-ts) and V(ic-vxlan_mode).
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
  load_balancer:
    description:
      - The names of the load balancers to attach to the logical switch. The list replaces the existing list unless O(append=true). An empty
        list detaches all load balancers.
    type: list
    elements: str
  load_balancer_group:
    description:
      - The names of the load balancer groups to attach to the logical switch. The list replaces the existing list unless O(append=true). An
        empty list detaches all groups.
    type: list
    elements: str
  dns_records:
    description:
      - The names of the DNS record sets that the logical switch uses to answer DNS queries. See M(overlay.ovn.dns).
      - The list replaces the existing list unless O(append=true). An empty list detaches all record sets.
    type: list
    elements: str
  copp:
    description:
      - The name of the control plane protection (CoPP) policy that rate-limits packets from the logical switch to ovn-controller. See
        M(overlay.ovn.copp).
      - Use an empty string to clear the value.
    type: str
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the logical switch.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
seealso:
  - module: overlay.ovn.logical_switch_port
  - module: overlay.ovn.forwarding_group
  - module: overlay.ovn.qos
  - module: overlay.ovn.acl
  - module: overlay.ovn.dns
  - name: ovn-nb(5), Logical_Switch
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create a switch that assigns addresses from 10.0.0.0/24
  overlay.ovn.logical_switch:
    name: sw0
    other_config:
      subnet: 10.0.0.0/24
      exclude_ips: 10.0.0.1

- name: Disable address assignment and keep the other switch settings
  overlay.ovn.logical_switch:
    name: sw0
    other_config:
      subnet:
      exclude_ips:

- name: Delete the switch with its ports and rules
  overlay.ovn.logical_switch:
    name: sw0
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
    - "  -- --id=4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 create Logical_Switch 'name=\"sw0\"'"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: Logical_Switch sw0
      after_header: Logical_Switch sw0
      before: {}
      after: {name: sw0}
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
    kinds: {Logical_Switch: {add: 1}}
    names: {add: ["Logical_Switch sw0"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Logical_Switch sw0)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import LOGICAL_SWITCH
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(LOGICAL_SWITCH)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
