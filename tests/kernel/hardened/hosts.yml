# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
all:
  children:
    ovn_central:
      hosts:
        host1: {ansible_host: 198.18.0.11, ansible_user: deploy}
        host2: {ansible_host: 198.18.0.12, ansible_user: deploy}
        host3: {ansible_host: 198.18.0.13, ansible_user: deploy}
    ovn_chassis: {children: {ovn_central: {}}}
    ovn_dns: {hosts: {host2: {}}}
  vars:
    ansible_become: true
    ovn_host_firewall: true
    ovn_package_holds: true
    ovn_dns_addresses: [198.18.0.12]
    ovn_dns_zones:
      - {name: lab.example, dns_nameservers: [ns.example.com]}
    ovn_uplinks:
      - {name: ovnbr0, type: bridge, managed: true, ipv4_address: 10.173.0.1/24, ipv4_nat: true,
         ipv4_ovn_ranges: [10.173.0.100-10.173.0.199]}
    ovn_networks:
      - {name: net1, network: ovnbr0, ipv4_address: 10.173.1.1/24, ipv4_nat: true, ipv6_address: none, dns_zone_forward: [lab.example],
         chassis_order: [host1, host2, host3]}
    ovn_network_load_balancers:
      - network: net1
        host: host1
        listen_address: 198.18.0.11
        pools: [{name: shop, target_port: 8080, instances: [c1, c2]}]
        ports: [{protocol: tcp, listen_port: "8000", target_pool: shop}]
      - network: net1
        host: host2
        listen_address: 198.18.0.12
        pools: [{name: shop, target_port: 8080, instances: [c1, c2]}]
        ports: [{protocol: tcp, listen_port: "8000", target_pool: shop}]
