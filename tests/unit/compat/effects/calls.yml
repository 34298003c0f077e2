# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The module calls whose results are compared with the previous release. They run in this order, as root, in a network namespace with real
# databases, ovn-northd and Open vSwitch. The chassis host1, host2 and host3 are registered. Do not edit a published call.
# A name is a module and an optional label. Templates can use earlier results, and a temporary directory.
# Modules that write files outside that directory run in check mode.

networks:
  uplinks:
    - {name: UPLINK, ipv4_gateway: 198.18.1.1/24, ipv4_ovn_ranges: [198.18.1.100-198.18.1.199], ipv4_routes: [198.18.2.0/24, 10.2.0.0/24],
       ipv6_gateway: "fd42:18:1::1/64", dns_nameservers: [198.18.1.1]}
  networks:
    - {name: db, network: UPLINK, chassis: [host1, host2], ipv4_address: 10.2.0.1/24, ipv6_address: none, ipv4_nat: false}
  network_nics:
    - {network: db, instance: pg, ipv4_address: 10.2.0.10}
  expectations: [{from: pg, to: outside}]
  backup: true
  backup_dir: "{{ directory }}/undo"
  graph: mermaid
  return_previous: true
  return_bgp_routes: true
  return_stale_udp: true
  return_published_ports: true
  wait: sb
network_address_set: {name: partners, addresses: [198.18.64.0/24], return_previous: true}
network_acl:
  name: web
  ingress: [{action: allow, protocol: tcp, destination_port: "80", source: $partners}]
  egress: [{action: allow}]
  return_previous: true
network (check mode):
  <<: &network
    name: web
    network: UPLINK
    chassis: [host1, host2]
    ipv4_address: 10.1.0.1/24
    ipv4_nat: true
    ipv6_address: fd42:1::1/64
    ipv6_nat: true
    security_acls: [web]
    dns_zone_forward: [lab.example]
    return_previous: true
  _ansible_check_mode: true
network: *network
network (unchanged): *network
network_nic (check mode): {network: web, instance: www, ipv4_address: 10.1.0.10, _ansible_check_mode: true}
network_nic: &nic {network: web, instance: www, ipv4_address: 10.1.0.10, requested_chassis: host1, return_previous: true, wait: sb}
network_nic (unchanged): *nic
network_nic (dynamic address): {network: web, instance: job, wait: sb}
network_nic (absent): {network: web, instance: job, state: absent, return_previous: true}
network_peer: {network: web, target_network: db, return_previous: true}
network_forward: {network: web, listen_address: 198.18.2.10, target_address: 10.1.0.10, return_previous: true}
network_load_balancer:
  network: web
  listen_address: 198.18.2.20
  healthcheck: true
  backends: [{name: www, target_address: 10.1.0.10}]
  ports: [{protocol: tcp, listen_port: "80", target_backend: [www]}]
  return_previous: true
  wait: sb
network_zone: {name: lab.example, path: "{{ directory }}/lab.zone", dns_nameservers: [ns.example.org]}
reachability:
  expectations: [{from: www, to: pg, port: 5432}, {from: outside, to: 198.18.2.10, port: 22, reachable: false}]
  ignore_down: true
bgp_info: {}
undo_history: {path: "{{ directory }}/undo", export: true}

logical_switch: {name: sw, return_previous: true}
logical_switch (absent): {name: sw, state: absent, return_previous: true}
ha_chassis_group: {name: gateways, ha_chassis: [{chassis_name: host1, priority: 1}], return_previous: true}
topology:
  topology:
    switches: [{name: sw, ports: [{name: p1, addresses: ["00:16:3e:00:09:05 10.9.0.5"]}]}]
    routers: [{name: lr, ports: [{name: lr-sw, mac: "00:16:3e:00:09:01", networks: [10.9.0.1/24]}]}]
  owner: topology
  backup: true
  backup_dir: "{{ directory }}/undo"
  return_previous: true
  wait: sb
topology_info: {owner: topology}
topology_graph: {format: mermaid}
nb_ssl: {server_private_key: /key.pem, server_certificate: /cert.pem, server_ca_cert: /ca.pem, _ansible_check_mode: true}
sb_ssl: {server_private_key: /key.pem, server_certificate: /cert.pem, server_ca_cert: /ca.pem, _ansible_check_mode: true}
sb_connection: {target: "ptcp:6642:198.18.0.11", _ansible_check_mode: true}

ovs_bridge: {name: br-int, datapath_type: netdev}
ovs_bridge (provider): {name: br-ex, datapath_type: netdev}
bridge_mapping: {network: physnet, bridge: br-ex}
ovs_port: {name: port1, bridge: br-int, type: internal}
ovs_bond: {name: bond0, bridge: br-ex, interfaces: [eth1, eth2], _ansible_check_mode: true}
ovs_patch: {name: to-ex, bridge: br-int, peer: to-int, peer_bridge: br-ex}
ovs_manager: {target: "ptcp:6640:198.18.0.11", _ansible_check_mode: true}
ovs_ssl: {private_key: /key.pem, certificate: /cert.pem, ca_cert: /ca.pem, _ansible_check_mode: true}
chassis:
  system_id: host1
  hostname: host1
  remote: ["tcp:198.18.0.11:6642"]
  encap_ip: [198.18.0.11]
  system_id_file: "{{ directory }}/system-id"
chassis_info: {}
uplink: {name: UPLINK, parent: eth1, datapath_type: netdev, _ansible_check_mode: true}
nic: {iface_id: p1, type: tap, name: tap-vm, mtu: 1442, _ansible_check_mode: true}
nics: {nics: [{iface_id: p1, type: tap, name: tap-vm, mtu: 1442}], _ansible_check_mode: true}
external_ports: {interfaces: [{iface_id: p1, name: eth2}], tunnels: [], _ansible_check_mode: true}
health_info: {gather: [switch], mtus: [1442]}
sync_info: {wait_timeout: 0}

chassis_membership: {name: host2, state: evacuated, force: true, return_previous: true}
chassis_membership_info: {}
chassis_removal: {name: host3, force: true, settle: 0}
networks_info: {owner: ansible, strangers: true, membership: true}
drift_info: {document: {network_address_sets: [{name: partners, addresses: [198.18.65.0/24]}]}}

database_backup: {<<: &databases {database_folder: "{{ directory }}", run_folder: "{{ directory }}"}, folder: "{{ directory }}/backups"}
database_restore:
  <<: *databases
  name: OVN_Northbound
  src: "{{ database_backup.path }}/ovnnb_db.db"
  schema_folder: "{{ schemas }}"
  preview: true
  _ansible_check_mode: true
cluster_info:
  <<: *databases
  schema_folder: "{{ schemas }}"
  options_file: "{{ directory }}/none"
  northd_options_file: "{{ directory }}/none"
  certificate_folder: "{{ directory }}/none"

pki_authority: &authority {name: central, folder: "{{ directory }}/authorities"}
pki_certificate: &certificate {folder: "{{ directory }}/pki/central", common_name: host1, authority: "{{ pki_authority.certificate }}"}
pki_authority (signing): {<<: *authority, requests: ["{{ pki_certificate.request }}"]}
pki_certificate (signed): {<<: *certificate, certificate: "{{ pki_authority.signed.host1 }}"}
pki_info: {folder: "{{ directory }}/pki", authorities_folder: "{{ directory }}/authorities"}

acl_log_info: {path: "{{ directory }}/acl.log"}
package_facts: {names: [openssl]}
