#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: topology
short_description: Manage multiple OVN northbound objects in one transaction
version_added: 0.1.0
description:
  - Creates, updates or deletes any combination of logical switches, routers, ports, ACLs and other objects in the OVN northbound database.
  - All changes are applied in one atomic transaction.
  - Child objects are nested under their parent, for example ports under their switch, routes under their router and ACLs under their port
    group.
  - Objects reference each other by name, and can reference objects that the same task creates. The order of the objects does not matter.
notes:
  - In O(topology), ACLs, QoS rules, NAT rules, routes and policies accept an C(id), which identifies the object when you edit its other
    options.
  - To select a row whose name is empty or not unique, set C(uuid) on its item in O(topology). If no row has that UUID, the module creates a
    row with that UUID. References to other objects also accept a UUID instead of a name.
  - A rollback with O(rollback) recreates deleted rows with their UUIDs, owners and child rows, and restores the references to them.
  - A rollback keeps edits that were made after the change that it undoes, with two exceptions. It overwrites newer edits of the values that
    it restores, and it deletes newer child rows together with their parent.
  - A rollback fails without changing anything if a row that it must recreate is invalid or references a row that no longer exists.
  - A rollback does not restore VLAN IDs that OVN allocated, the unused names of C(Gateway_Chassis) rows, or the original formatting of
    values that other tools wrote. It also does not restore references in rows that belong to other systems.
  - A percentage in O(max_deletes) is relative to the rows that have the task's O(owner) label plus the child rows of the objects in
    O(topology).
  - O(state=replaced) and O(state=overridden) never delete unlisted rows of another owner or another system. They also keep the rows that
    M(overlay.ovn.networks) and the related network modules manage, including gateway chassis, and the dictionary keys that OVN or this
    collection maintains.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.northbound_group
  - overlay.ovn.northbound
  - overlay.ovn.northbound.owner
  - overlay.ovn.wait
  - overlay.ovn.datapaths
options:
  topology:
    description:
      - The northbound objects to manage, as a dictionary that maps each object type to a list. Each list item takes the options of the
        module for that object type.
      - V(switches) lists logical switches (M(overlay.ovn.logical_switch)). A switch can contain V(ports), V(acls), V(qos_rules) and
        V(forwarding_groups).
      - V(routers) lists logical routers (M(overlay.ovn.logical_router)). A router can contain V(ports), V(static_routes), V(nat) and
        V(policies). A router port can contain V(gateway_chassis).
      - V(port_groups) lists port groups (M(overlay.ovn.port_group)), which can contain V(acls).
      - V(load_balancers) lists load balancers (M(overlay.ovn.load_balancer)), which can contain V(health_check).
      - V(ha_chassis_groups) lists HA chassis groups (M(overlay.ovn.ha_chassis_group)), which can contain V(ha_chassis).
      - V(meters) lists meters (M(overlay.ovn.meter)) with their V(bands). V(mirrors) lists port mirrors (M(overlay.ovn.mirror)) with their
        V(mirror_rules).
      - The items of V(address_sets), V(bfd), V(chassis_template_vars), V(copps), V(dhcp_options), V(dhcp_relays), V(dns),
        V(load_balancer_groups), V(network_function_groups), V(network_functions), V(sample_collectors), V(sampling_apps) and
        V(static_mac_bindings) take the options of the module with the corresponding name.
      - V(nb_global) (M(overlay.ovn.nb_global)) is a single dictionary instead of a list, and can contain V(connections) and V(ssl).
      - To delete a single object, set C(state=absent) on its item.
      - To add or remove individual members of a list that supports appending, such as the V(ports) of a port group, use a dictionary that
        maps members to V(present) or V(absent). Unlisted members are kept.
      - To update existing rows without naming their parent, use a table name such as V(Logical_Switch_Port) as the key. Each item must have
        a C(uuid). Items whose row no longer exists are skipped.
      - Either O(topology) or O(rollback) is required.
    type: dict
  state:
    description:
      - How the objects in O(topology) are applied to the database.
      - V(merged) creates missing objects and updates the specified options. Everything else is kept.
      - V(replaced) makes each listed object match the task exactly. It clears omitted options and deletes unlisted child objects, such as
        ports, even if they were created by hand.
      - V(overridden) makes each listed object match the task exactly, and deletes all unlisted objects that have the task's O(owner) label.
      - V(absent) deletes each listed object and its children. Options that do not identify the object are ignored.
    type: str
    choices:
      - merged
      - replaced
      - overridden
      - absent
    default: merged
  adopt:
    description:
      - Whether to take over existing objects that are listed in O(topology), by recording O(owner) as their owner. Taking over an object
        changes nothing else about it.
      - Objects that belong to OpenStack, OVN-Kubernetes, Kube-OVN, LXD or Incus, and their children, must be taken over before they can be
        modified.
    type: bool
    default: false
  max_deletes:
    description:
      - A safety limit on the number of unlisted database rows that O(state=replaced) or O(state=overridden) may delete. Use a count such as
        V(10) or a percentage such as V(20%).
      - If the limit would be exceeded, the task fails without changing anything. By default, there is no limit.
    type: str
  ignore:
    description:
      - Wildcard patterns for rows that O(state=replaced) and O(state=overridden) must keep even though the task does not list them. The
        patterns match the row names shown in the diff, for example V(Logical_Switch_Port vm-*).
    type: list
    elements: str
  allow_empty:
    description:
      - Whether to allow an empty O(topology) with O(state=overridden), which deletes every row that belongs to O(owner).
    type: bool
    default: false
  backup:
    description:
      - Whether to save the previous configuration in a backup file, so that you can undo the change with O(rollback).
      - The file is written on the host that runs the task, in the format of O(topology).
      - A rollback restores the database rows that the task changed and deletes the rows that it created.
    type: bool
    default: false
  return_previous:
    description:
      - Whether to return the configuration from before the change in RV(previous). A later task can apply that value to undo the change,
        even if O(backup) is disabled.
    type: bool
    default: false
  backup_dir:
    description:
      - The directory for the backup files that O(backup) saves for each change, on the host that runs the task.
    type: path
    default: /var/lib/overlay-ovn/backups
  backup_keep:
    description:
      - The number of backup files to keep in O(backup_dir). Each file covers one change. The oldest files are deleted first.
    type: int
    default: 50
  backup_comment:
    description:
      - A comment to store in the backup file that O(backup) saves, such as the author of the change.
    type: str
  rollback:
    description:
      - Rolls back a change that an earlier task made with O(backup) enabled.
      - Use V(last) for the most recent change, or the name of a backup file in O(backup_dir). If the file does not exist, the error message
        lists the available files.
      - A rollback ignores O(topology), O(state), O(owner) and O(adopt).
    type: str
seealso:
  - module: overlay.ovn.topology_info
  - module: overlay.ovn.network
  - name: ovn-nb(5)
    description: The OVN reference for the tables and columns of the northbound database.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create two switches connected by a router
  overlay.ovn.topology:
    topology:
      routers:
        - name: r1
          ports:
            - name: r1-web
              mac: 00:16:3e:00:01:01
              networks: [10.0.1.1/24, "fd42:1::1/64"]
            - name: r1-db
              mac: 00:16:3e:00:02:01
              networks: [10.0.2.1/24]
      switches:
        - name: web
          ports:
            - {name: web-router, type: router, addresses: [router], options: {router-port: r1-web}}
            - {name: web1, addresses: ["00:16:3e:00:01:11 10.0.1.11"], dhcpv4_options: web}
        - name: db
          ports:
            - {name: db-router, type: router, addresses: [router], options: {router-port: r1-db}}
            - {name: db1, addresses: ["00:16:3e:00:02:11 10.0.2.11"]}
      dhcp_options:
        - name: web
          cidr: 10.0.1.0/24
          options: {server_id: 10.0.1.1, server_mac: "00:16:3e:00:01:01", lease_time: 3600, router: 10.0.1.1}
      port_groups:
        - name: databases
          ports: [db1]
          acls:
            - {direction: to-lport, priority: 100, match: outport == @databases && ip4.src == 10.0.1.0/24, action: allow-related}
            - {direction: to-lport, priority: 10, match: outport == @databases && ip, action: drop}

- name: Delete all ports of the switch db except the router port
  overlay.ovn.topology:
    topology:
      switches:
        - name: db
          ports:
            - {name: db-router, type: router, addresses: [router], options: {router-port: r1-db}}
    state: replaced
    max_deletes: 5

- name: Delete all unlisted objects of the owner ansible, except the router r1
  overlay.ovn.topology:
    topology:
      switches:
        - name: web
    state: overridden
    owner: ansible
    max_deletes: 90%
    ignore:
      - Logical_Router r1*

- name: Add a port to a port group and save an undo record
  overlay.ovn.topology:
    topology:
      port_groups:
        - name: databases
          ports: {db2: present}
    backup: true

- name: Roll back the most recent change that has an undo record
  overlay.ovn.topology:
    rollback: last

- name: Delete a switch and its ports
  overlay.ovn.topology:
    topology:
      switches:
        - name: web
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
    - "  -- set Logical_Switch_Port 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 'enabled=[false]'"
repaired_ports:
  description: The logical switch ports that received no broadcasts because of a bug in ovn-northd, and that the task repaired.
  returned: if O(sb_connection) is reachable and shows such ports
  type: list
  elements: str
  version_added: 0.5.0
diff:
  description: The before and after values of each changed database row. Check mode returns the same value.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: Logical_Switch_Port web1
      after_header: Logical_Switch_Port web1
      before: {enabled: null}
      after: {enabled: false}
plan:
  description:
    - Summary of the database rows that the task creates (C(add)), updates (C(change)) and deletes (C(destroy)). Check mode returns the same
      value.
    - The key C(kinds) counts the changes by table. The key C(names) lists up to 20 row names for each of the three actions. The key C(text)
      is a one-line summary.
  returned: success
  type: dict
  sample:
    add: 1
    change: 0
    destroy: 0
    kinds: {Logical_Switch_Port: {add: 1}}
    names: {add: ["Logical_Switch_Port web1"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Logical_Switch_Port web1)."
previous:
  description: The configuration from before the change. To undo the change, pass this dictionary as the O(topology) option of another task.
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
backup_file:
  description:
    - The path of the backup file with which you can roll back this change. The C(document) key in the file is a valid value for
      O(topology).
  returned: when O(backup=true) and the task wrote a change
  type: str
  sample: /var/lib/overlay-ovn/backups/topology-2026-12-21T11-30-05-301174Z.json
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.topology import ARGUMENTS, RULES, run_topology

TASK = Task(ARGUMENTS, run_topology, RULES)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
