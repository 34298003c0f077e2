#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: networks
short_description: Manage multiple OVN networks and their resources in one transaction
version_added: 0.1.0
description:
  - Creates, updates or deletes any combination of uplinks, networks, ACLs, address sets, forwards, load balancers, peerings and NICs.
  - All listed resources are written in one atomic transaction.
  - Resources reference each other by name, in any order. They can also reference resources that already exist in the database.
  - To delete a single resource, set C(state=absent) on its list item. O(state=absent) on the task deletes all listed resources.
  - Each resource accepts the options of its own module. The P(overlay.ovn.network#role) role documents the uplink and network options on
    one page.
  - The configuration of each resource is stored in C(external_ids:overlay_config) of its main database row, so a task does not need to
    repeat existing resources. Dependent objects are updated automatically, such as the routes to a peer whose subnet changes.
  - Each listed resource must be specified completely. An omitted option is reset to its default, even if an earlier task set it.
  - NICs without static addresses get their addresses and DNS records in the same transaction, as described in M(overlay.ovn.network_nic).
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.northbound_group
  - overlay.ovn.state
  - overlay.ovn.northbound
  - overlay.ovn.northbound.owner
  - overlay.ovn.wait
  - overlay.ovn.datapaths
  - overlay.ovn.expectations
options:
  uplinks:
    description:
      - The uplinks (external physical networks) to manage. Each item accepts the suboptions of O(overlay.ovn.network#module:uplinks).
      - An uplink is stored independently of its networks. It is deleted when its item has C(state=absent) and no network uses it.
    type: list
    elements: dict
  networks:
    description:
      - The networks to manage. Each item accepts the network options of M(overlay.ovn.network).
      - An item without the C(network) key has no uplink. Unlike in LXD, the uplink is never selected automatically.
    type: list
    elements: dict
  network_address_sets:
    description:
      - The address sets to manage. Each item accepts the options of M(overlay.ovn.network_address_set).
    type: list
    elements: dict
  network_acls:
    description:
      - The ACLs to manage. Each item accepts the options of M(overlay.ovn.network_acl).
    type: list
    elements: dict
  network_forwards:
    description:
      - The port forwards and floating IPs to manage. Each item accepts the options of M(overlay.ovn.network_forward).
    type: list
    elements: dict
  network_load_balancers:
    description:
      - The load balancers to manage. Each item accepts the options of M(overlay.ovn.network_load_balancer).
    type: list
    elements: dict
  network_peers:
    description:
      - The network peerings to manage. Each item accepts the options of M(overlay.ovn.network_peer) and configures both directions.
    type: list
    elements: dict
  network_nics:
    description:
      - The instance NICs to manage. Each item accepts the options of M(overlay.ovn.network_nic).
    type: list
    elements: dict
  purge:
    description:
      - Whether to delete all resources that belong to O(owner) and are not listed in the task. An uplink is kept while a network uses it.
    type: bool
    default: false
  origin:
    description:
      - Name of the source that defines the listed resources, such as an inventory. It is stored in C(external_ids:overlay_origin)
        and used by O(prune). A resource can override it with its own key C(origin).
      - If not set, existing resources keep their origin and new ones get the origin V(task).
    type: str
  prune:
    description:
      - Report, and optionally delete, resources of O(owner) and O(origin) that the task does not list. They are returned in RV(orphans).
      - Resources without a stored origin, which an earlier release created, are reported but never deleted. A resource is also kept
        while a remaining resource depends on it.
      - Requires O(origin). Cannot be combined with O(purge).
    type: dict
    suboptions:
      delete:
        description:
          - Delete the unlisted resources in the same transaction as the other changes, subject to O(max_deletes) and O(allow_empty).
        type: bool
        default: false
      types:
        description:
          - Resource types that may be pruned. By default all types may be pruned.
        type: list
        elements: str
        choices: [uplinks, networks, network_address_sets, network_acls, network_forwards, network_load_balancers, network_peers, network_nics]
      chassis:
        description:
          - Chassis whose NICs may be pruned. A NIC with a different C(requested_chassis) is kept. By default NICs on any chassis may be pruned.
        type: list
        elements: str
  max_deletes:
    description:
      - The maximum number of resources that O(purge) or O(prune) may delete, as a count such as V(10) or a percentage such as V(20%). The
        percentage refers to the resources of O(owner) for O(purge), and to those of O(origin) for O(prune).
      - If the limit would be exceeded, the task fails without changing anything. By default there is no limit.
    type: str
  ignore:
    description:
      - Wildcard patterns for resources that O(purge) and O(prune) neither delete nor report, such as V(network lab-*) or V(NIC net1 *).
    type: list
    elements: str
  allow_empty:
    description:
      - Allow O(purge) or O(prune) to delete resources when the task lists none, which deletes all resources of O(owner) or O(origin).
    type: bool
    default: false
  adopt:
    description:
      - Whether to take over the existing OVN objects of listed resources that another system, such as LXD or Incus, created.
    type: bool
    default: false
  force:
    description:
      - Allow deleting a network together with its remaining NICs, forwards, load balancers and peerings.
      - Also allow a change of C(ipv4_dhcp_ranges) or of a router's address that releases automatically assigned NIC addresses. This risks
        duplicate addresses, because a released address can go to another NIC while the instance still holds its DHCP lease.
    type: bool
    default: false
  backup:
    description:
      - Whether to save an undo record on the host that runs the task, so that the change can be rolled back with O(rollback).
      - The undo record contains the previous configuration of the changed resources and lists new resources as absent.
    type: bool
    default: false
  return_previous:
    description:
      - Whether to return rollback data in RV(previous). This does not require O(backup).
    type: bool
    default: false
  backup_dir:
    description:
      - The directory that holds the undo records, on the host that runs the task.
    type: path
    default: /var/lib/overlay-ovn/backups
  backup_keep:
    description:
      - The number of undo records to keep in O(backup_dir). The oldest records are deleted first.
    type: int
    default: 50
  backup_comment:
    description:
      - A comment to save in the undo record, such as the author of the change.
    type: str
  restore:
    aliases: [rollback]
    description:
      - Roll back a change that was saved with O(backup). The preferred name of this option is C(rollback).
      - Use V(last) for the most recent change, or the file name of an undo record. For an unknown name, the error lists the available
        records.
      - The undo record takes the place of the task's resource lists. Later modifications of the resources in the record are also reverted.
    type: str
  uplink_addresses:
    description:
      - The previous uplink addresses of each network's router, by network name. This option is part of the rollback data in RV(previous).
      - A router gets its previous addresses back if they are free and within the uplink's ranges.
    type: dict
  nic_addresses:
    description:
      - The previous IPv4 address of each NIC, by logical switch port name. This option is part of the rollback data in RV(previous).
      - A NIC gets its previous address back if the address is free and within the network's subnet and DHCP ranges.
    type: dict
  restore_since:
    aliases: [rollback_since]
    description:
      - Whether O(rollback) also rolls back all changes made after the selected one, in one transaction. The preferred name of this option
        is C(rollback_since).
    type: bool
    default: false
  graph:
    description:
      - Return a diagram of the resulting networks in this format, with added, changed and deleted objects highlighted.
        M(overlay.ovn.topology_graph) describes the formats.
      - The diagram is generated from temporary copies of the databases, so it is also available in check mode.
    type: str
    choices:
      - html
      - svg
      - mermaid
  unmet:
    description:
      - The action to take if the change would violate one of the reachability O(expectations). V(fail) fails the task without changing
        anything. V(warn) applies the change with a warning.
      - Expectations are evaluated before anything is written, by simulating the change on temporary copies of both databases with a
        separate C(ovn-northd). The simulation takes a few seconds and requires the OVN programs of a central host.
    type: str
    choices:
      - fail
      - warn
    default: fail
seealso:
  - module: overlay.ovn.networks_info
  - module: overlay.ovn.reachability
  - module: overlay.ovn.network
  - module: overlay.ovn.topology
"""

EXAMPLES = r"""
- name: Create two peered networks and expose a web server
  overlay.ovn.networks:
    uplinks:
      - name: internet
        ipv4_gateway: 198.18.1.1/24
        ipv4_ovn_ranges: [198.18.1.100-198.18.1.199]
        ipv4_routes: [198.18.2.0/24]
    networks:
      - {name: web, network: internet, ipv4_address: 10.1.1.1/24, ipv6_address: none, ipv4_nat: true, security_acls: [web]}
      - {name: db, network: internet, ipv4_address: 10.1.2.1/24, ipv6_address: none, ipv4_nat: true}
    network_acls:
      - name: web
        ingress:
          - {action: allow, protocol: tcp, destination_port: "80,443"}
        egress:
          - {action: allow}
    network_peers:
      - {network: web, target_network: db}
    network_nics:
      - {network: web, instance: www, ipv4_address: 10.1.1.10}
      - {network: db, instance: pg, ipv4_address: 10.1.2.10}
    network_forwards:
      - network: web
        listen_address: 198.18.2.10
        ports:
          - {protocol: tcp, listen_port: "80,443", target_address: 10.1.1.10}

- name: Close port 80 only if the database server can still reach port 443
  overlay.ovn.networks:
    network_acls:
      - {name: web, ingress: [{action: allow, protocol: tcp, destination_port: "443"}], egress: [{action: allow}]}
    expectations:
      - {from: pg, to: www, port: 443}

- name: Roll back the last change that saved an undo record
  overlay.ovn.networks:
    rollback: last

- name: Add a NIC without changing other resources
  overlay.ovn.networks:
    network_nics:
      - {network: web, instance: www2, ipv4_address: 10.1.1.11}

- name: Replace one forward with another
  overlay.ovn.networks:
    network_forwards:
      - {network: web, listen_address: 198.18.2.10, state: absent}
      - {network: web, listen_address: 198.18.2.11, target_address: 10.1.1.10}

- name: Delete all resources except the listed ones
  overlay.ovn.networks:
    uplinks:
      - name: internet
        ipv4_gateway: 198.18.1.1/24
        ipv4_ovn_ranges: [198.18.1.100-198.18.1.199]
        ipv4_routes: [198.18.2.0/24]
    networks:
      - {name: db, network: internet, ipv4_address: 10.1.2.1/24, ipv6_address: none, ipv4_nat: true}
    network_nics:
      - {network: db, instance: pg, ipv4_address: 10.1.2.10}
    purge: true
    max_deletes: 10
"""

RETURN = r"""
commands:
  description:
    - The equivalent C(ovn-nbctl) command for the change, with one line per operation. Empty if nothing changes.
  returned: unless O(report_rows=0)
  type: list
  elements: str
  sample: ["ovn-nbctl \\", "  -- set Logical_Router_Port 7d0c 'mac=\"00:16:3e:aa:bb:cc\"'"]
diff:
  description:
    - The before and after values of each changed resource, followed by those of each changed database row. Check mode returns the same
      value.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample: [{"before_header": "Logical_Router overlay-web-lr", "before": {}, "after": {"name": "overlay-web-lr"}}]
plan:
  description:
    - Summary of the database rows that the task creates (C(add)), updates (C(change)) and deletes (C(destroy)). Check mode returns the same
      value.
    - C(kinds) has the counts by type, C(names) has up to 20 names per action, and C(text) is a one-line summary.
    - C(plan.entries) summarizes the changed resources, such as networks and NICs, in the same format.
  returned: success
  type: dict
  sample:
    add: 1
    change: 0
    destroy: 0
    kinds: {Logical_Router: {add: 1}}
    names: {add: ["Logical_Router overlay-web-lr"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Logical_Router overlay-web-lr)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the options of M(overlay.ovn.networks).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
orphans:
  description: Resources of O(origin), or without a stored origin, that the task does not list.
  returned: with O(prune)
  type: list
  elements: dict
  contains:
    type:
      description: Resource type, as in O(prune.types).
      type: str
      sample: network_nics
    name:
      description: The values that identify the resource, separated by spaces.
      type: str
      sample: net1 c1 eth0
    label:
      description: Resource type and name as shown in summaries and matched by O(ignore).
      type: str
      sample: NIC net1 c1 eth0
    status:
      description:
        - V(deleted) if the task deletes the resource.
        - Otherwise the reason for keeping it, which is V(reported) without O(prune.delete), V(unknown_origin), V(in_use),
          V(type_excluded) by O(prune.types), or V(chassis_excluded) by O(prune.chassis).
      type: str
    used_by:
      description: Label of a remaining resource that depends on this one.
      returned: for the status V(in_use)
      type: str
    lsp:
      description: Name of the NIC's logical switch port.
      returned: for NICs
      type: str
    chassis:
      description: The chassis that the NIC is assigned to.
      returned: for NICs with C(requested_chassis)
      type: str
backup_file:
  description: The path of the undo record that the task saved.
  returned: when O(backup=true) and the task wrote a change
  type: str
  sample: /var/lib/overlay-ovn/backups/2026-12-21T11-30-05-301174Z.json
graph:
  description: The diagram of the change, as HTML, SVG or Mermaid text.
  returned: with O(graph)
  type: str
expectations:
  description:
    - The result of each item of O(expectations) with the change applied, in the format that M(overlay.ovn.reachability) returns.
    - The additional key C(changes) lists up to 20 connections whose result differs because of the change.
  returned: with O(expectations)
  type: list
  elements: dict
networks:
  description:
    - The effective settings of each network in O(networks), including defaults and allocated addresses. Deleted networks are omitted.
  returned: success
  type: list
  elements: dict
  contains:
    name:
      description: The name of the network.
      type: str
      sample: net1
    network:
      description: The name of the network's uplink, or V(none).
      type: str
      sample: internet
    base_name:
      description: The prefix of the names of the network's OVN objects.
      type: str
      sample: overlay-net1
    hwaddr:
      description: The MAC address of the network's router.
      type: str
      sample: 00:16:3e:5c:1f:9a
    mtu:
      description: The MTU of the instances' interfaces, in bytes.
      type: int
      sample: 1442
    ipv4_address:
      description: The router's IPv4 address in the network, in CIDR notation. Null if the network has no IPv4 subnet.
      type: str
      sample: 10.10.1.1/24
    ipv6_address:
      description: The router's IPv6 address in the network, in CIDR notation. Null if the network has no IPv6 subnet.
      type: str
      sample: fd42:10:1::1/64
    uplink_ipv4_address:
      description: The router's IPv4 address on the uplink.
      type: str
      sample: 198.18.1.100
    uplink_ipv6_address:
      description: The router's IPv6 address on the uplink.
      type: str
      sample: fd42:18:1::100
network_nics:
  description:
    - The values that M(overlay.ovn.nics) needs to attach each NIC in O(network_nics) on its host. Deleted NICs are omitted.
  returned: success
  type: list
  elements: dict
  contains:
    network:
      description: The name of the NIC's network.
      type: str
      sample: net1
    instance:
      description: The name of the instance that the NIC belongs to.
      type: str
      sample: c1
    name:
      description: The name of the NIC inside the instance.
      type: str
      sample: eth0
    lsp:
      description: The name of the NIC's logical switch port.
      type: str
      sample: overlay-net1-instance-c1-eth0
    hwaddr:
      description: The MAC address of the NIC.
      type: str
      sample: 00:16:3e:5c:1f:9a
    mtu:
      description: The MTU of the NIC's network, in bytes.
      type: int
      sample: 1442
    ipv4_address:
      description: The IPv4 address of the NIC, if one is assigned.
      type: str
      sample: 10.10.1.2
    ipv6_address:
      description: The IPv6 address of the NIC, if one is assigned.
      type: str
      sample: fd42:10:1::2
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.networks import ARGUMENTS, run_networks

TASK = Task(ARGUMENTS, run_networks)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
