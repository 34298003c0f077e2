# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Every feature but IPsec, with only the options that turn it on. Do not edit the section of a published release.
0.3.0:
  all:
    children:
      ovn_central: {hosts: {h0: {}}}
      ovn_chassis:
        hosts:
          h0: {ansible_host: 198.18.0.1}
          h1: {ansible_host: 198.18.0.11}
      ovn_dns: {hosts: {h0: {}}}
      ovn_interconnect: {hosts: {h0: {}}}
      ovn_interconnect_gateways: {hosts: {h0: {}}}
      ovn_lxd: {hosts: {h1: {}}}
    vars:
      ovn_bgp_asn: 65000
      ovn_central_backup_schedule: true
      ovn_interconnect_site: east
      ovn_interconnect_peers: [{network: routed, target_site: west, target_network: far}]
      ovn_metrics: true
      ovn_ovs_bridges: [{name: br-a}, {name: br-b}]
      ovn_ovs_bonds: [{name: bond0, bridge: br-a, interfaces: [eth5, eth6]}]
      ovn_ovs_patches: [{name: a-b, bridge: br-a, peer: b-a, peer_bridge: br-b}]
      ovn_ovs_managers: [{target: "punix:/run/openvswitch/manager.sock"}]
      ovn_dns_zones:
        - {name: lab.example, dns_nameservers: [ns.example]}
      ovn_uplinks:
        - name: UPLINK
          parent: eth1
          ipv4_gateway: 198.18.1.1/24
          ipv4_ovn_ranges: [198.18.1.100-198.18.1.199]
          ipv4_routes: [198.18.2.0/24, 10.2.0.0/24]
          ipv6_gateway: fd42:18:1::1/64
          bgp_peers: [{address: 198.18.0.254, asn: 65001}]
        - {name: br0, type: bridge, managed: true, ipv4_address: 10.173.0.1/24, ipv4_ovn_ranges: [10.173.0.100-10.173.0.199]}
      ovn_networks:
        - {name: isolated}
        - {name: auto, network: UPLINK}
        - {name: incus, network: UPLINK, flavor: incus}
        - {name: web, network: UPLINK, ipv4_address: 10.1.0.1/24, ipv4_nat: true, security_acls: [web], dns_zone_forward: [lab.example]}
        - {name: routed, network: UPLINK, ipv4_address: 10.2.0.1/28, ipv6_address: none}
        - {name: apps, network: br0, ipv4_address: 10.3.0.1/24, ipv4_nat: true, ipv6_address: none}
        - name: extended
          bridge_external_interfaces: [{chassis: h1, name: eth2}]
          tunnels: [{name: far, protocol: vxlan, chassis: h1, remote: [198.18.9.1]}]
      ovn_container_pools:
        - {name: apps, host: h0, network: apps, ipv4_range: 10.3.0.64/28, size: 2}
      ovn_instances:
        - {name: c1, host: h0, nics: [{network: web, netns: c1, ipv4_address: 10.1.0.11, ipv4_routes: [198.19.7.0/24]}]}
        - {name: c2, host: h1, nics: [{network: auto, netns: c2}, {name: eth1, network: isolated, netns: c2}]}
        - {name: c3, host: h1, nics: [{network: incus, netns: c3}]}
        - {name: vm, host: h1, nics: [{network: routed, type: tap}]}
        - {name: vpn, host: h0, nics: [{network: apps, netns: vpn, ipv4_routes: [198.19.8.0/24]}]}
        - {name: docker, host: h0, nics: [{network: web, type: docker}]}
        - {name: podman, host: h1, nics: [{network: apps, type: podman}]}
      ovn_network_address_sets:
        - {name: empty}
        - {name: partners, addresses: [198.18.64.0/24]}
      ovn_network_acls:
        - {name: empty}
        - {name: web, ingress: [{action: allow, source: $partners}, {action: allow, protocol: icmp4}], egress: [{action: allow}]}
      ovn_network_peers:
        - {network: web, target_network: routed}
      ovn_network_forwards:
        - {network: web, listen_address: 198.18.2.10, target_address: 10.1.0.11}
        - {network: apps, host: h0, listen_address: 198.18.0.1, ports: [{protocol: tcp, listen_port: 80, target_instance: vpn}]}
      ovn_network_load_balancers:
        - {network: web, listen_address: 198.18.2.19}
        - network: web
          listen_address: 198.18.2.20
          healthcheck: true
          backends: [{name: b1, target_address: 10.1.0.11}]
          ports: [{protocol: tcp, listen_port: 80, target_backend: [b1]}]
        - network: web
          listen_address: 198.18.2.21
          pools: [{name: p1, target_port: 81, instances: [{name: c1}]}, {name: empty, target_port: 82}]
          ports: [{protocol: tcp, listen_port: 80, target_pool: p1}]

0.4.0:
  all:
    vars:
      ovn_dns_auto_update: true
      ovn_host_firewall: true
      ovn_package_holds: true
      ovn_uplink_failover: true

2.0.0:
  all:
    vars:
      # A new managed bridge with a private subnet, and a new network with external interfaces or tunnels, must set these options.
      ovn_uplinks: [{amends: br0, ipv4_nat: true}]
      ovn_networks: [{amends: extended, ipv6_address: auto}]
