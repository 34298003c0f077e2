# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The sections of guide_module_index.rst, which also group the modules in the sidebar.
Networks and their resources:
  - networks
  - networks_info
  - network
  - network_nic
  - network_acl
  - network_address_set
  - network_forward
  - network_load_balancer
  - network_backend
  - network_peer
  - network_zone
NICs and uplinks on a host:
  - nic
  - nics
  - uplink
  - bridge_mapping
  - external_ports
  - published_ports
  - udp_flush
Low-level topology:
  - topology
  - topology_info
Logical switches (low-level):
  - logical_switch
  - logical_switch_port
  - forwarding_group
  - qos
  - mirror
Logical routers and NAT (low-level):
  - logical_router
  - logical_router_port
  - gateway_chassis
  - ha_chassis_group
  - static_route
  - nat
  - router_policy
  - bfd
  - static_mac_binding
ACLs, rate limits and sampling (low-level):
  - acl
  - port_group
  - address_set
  - meter
  - copp
  - sample_collector
  - sampling_app
Load balancers and network functions (low-level):
  - load_balancer
  - load_balancer_group
  - load_balancer_health_check
  - chassis_template_var
  - network_function
  - network_function_group
DHCP and DNS (low-level):
  - dhcp_options
  - dhcp_relay
  - dns
Open vSwitch:
  - ovs_bridge
  - ovs_port
  - ovs_bond
  - ovs_patch
  - ovs_manager
  - ovs_ssl
Chassis and gateways:
  - chassis
  - chassis_info
  - chassis_membership
  - chassis_membership_info
  - chassis_removal
Database settings, RAFT clusters and backups:
  - nb_global
  - nb_connection
  - sb_connection
  - cluster_info
  - sync_info
  - cluster_member
  - database_backup
  - backup_timer
  - database_restore
TLS and certificates:
  - pki_authority
  - pki_certificate
  - pki_info
  - nb_ssl
  - sb_ssl
BGP, IPsec and other sites:
  - bgp_speaker
  - bgp_info
  - ipsec_info
  - interconnect
  - interconnect_info
  - interconnect_database
  - transit_switch
LXD and Incus:
  - lxd_connection
  - lxd_info
Packages and upgrades:
  - upgrade_step
Diagnostics:
  - reachability
  - acl_log_info
  - drift_info
  - topology_graph
  - tunnel_info
  - metrics_timer
