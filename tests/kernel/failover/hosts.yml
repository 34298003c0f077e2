# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Two gateways and their witness for tests/test_failover.py. host2 is the active gateway of net1 and the standby of net2.
ovn_central:
  hosts:
    host3:
ovn_chassis:
  hosts:
    host1: {ansible_host: 198.18.255.11, ovn_encap_ip: 198.18.0.11}
    host2: {ansible_host: 198.18.255.12, ovn_encap_ip: 198.18.0.12}
    host3: {ansible_host: 198.18.255.13, ovn_encap_ip: 198.18.0.13, ovn_central_address: 198.18.0.13}
ovn_gateways:
  hosts:
    host1:
    host2:
all:
  vars:
    ovn_tls: false
    ovn_uplinks:
      - name: UPLINK
        parent: eth2
        ipv4_gateway: 198.18.1.1/24
        ipv4_ovn_ranges: [198.18.1.100-198.18.1.199]
        ipv4_routes: [198.18.1.48/29]
        ipv6_gateway: fd42:18:1::1/64
        ipv6_ovn_ranges: ["fd42:18:1::100-fd42:18:1::1ff"]
        ipv6_routes: ["fd42:18:1::50/125"]
    ovn_networks:
      - name: net1
        network: UPLINK
        chassis_order: [host2, host1]
        ipv4_address: 10.10.1.1/24
        ipv6_address: fd42:10:1::1/64
        ipv4_nat: true
        ipv6_nat: true
      - name: net2
        network: UPLINK
        chassis_order: [host1, host2]
        ipv4_address: 10.10.2.1/24
        ipv6_address: fd42:10:2::1/64
        ipv4_nat: true
        ipv6_nat: true
    ovn_instances:
      - {name: c1, host: host1, nics: [{network: net1, netns: c1, configure_netns: true}]}
      - {name: c2, host: host1, nics: [{network: net2, netns: c2, configure_netns: true}]}
    ovn_network_forwards:
      - {network: net1, listen_address: 198.18.1.51, target_instance: c1}
      - {network: net1, listen_address: "fd42:18:1::51", target_instance: c1}
      - {network: net2, listen_address: 198.18.1.52, target_instance: c2}
      - {network: net2, listen_address: "fd42:18:1::52", target_instance: c2}
