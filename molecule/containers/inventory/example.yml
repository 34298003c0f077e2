# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
all:
  children:
    ovn_central: {hosts: {host1: {ansible_host: 198.18.0.11}}}
    ovn_chassis: {hosts: {host1: {}, host2: {ansible_host: 198.18.0.12}}}
    ovn_gateways: {hosts: {host1: {}}}
  vars:
    ansible_become: true
    ovn_uplinks:
      - {name: ovnbr0, type: bridge, managed: true, ipv4_address: 10.173.0.1/24, ipv4_nat: true,
         ipv4_ovn_ranges: [10.173.0.100-10.173.0.199]}
    ovn_networks:
      - {name: net1, network: ovnbr0, ipv4_address: 10.173.1.1/24, ipv4_nat: true, ipv6_address: none}
    ovn_container_pools:
      - {name: apps, host: host1, network: net1, ipv4_range: 10.173.1.64/26, size: 10, security_acls: [apps],
         fixed_addresses: [{name: proxy, ipv4_address: 10.173.1.200}]}
      - {name: data, host: host2, network: net1, ipv4_range: 10.173.1.128/26, size: 2,
         fixed_addresses: [{name: db, ipv4_address: 10.173.1.201, security_acls: [db]}]}
    ovn_network_acls:
      - name: apps
        ingress: [{action: allow, protocol: tcp, destination_port: "80"}]
        egress:
          - {action: allow, destination: "@external"}
          - {action: allow, protocol: tcp, destination_port: "80,6379", destination: [apps, db]}
      - name: db                      # only apps can connect to the database
        ingress: [{action: allow, protocol: tcp, destination_port: "6379", source: apps}]
    ovn_network_forwards:             # publish port 80 on the address of host1
      - {network: net1, host: host1, listen_address: 198.18.0.11,
         ports: [{protocol: tcp, listen_port: "80", target_instance: proxy}]}
