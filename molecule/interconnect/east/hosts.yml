# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
all:
  children:
    ovn_central:
      hosts: {host1: }
    ovn_chassis:
      hosts:
        host1: {ansible_host: 198.18.0.11}
    ovn_interconnect:
      hosts:
        outside: {ansible_host: 198.18.0.1}
    lab:
      children:
        ovn_chassis:
        ovn_interconnect:
  vars:
    ovn_interconnect_site: east
    ovn_interconnect_peers:
      - {network: web, target_site: west, target_network: web, target_subnets: [10.20.1.0/24, "fd42:20:1::/64"]}
    ovn_uplinks:
      - {name: UPLINK, type: physical, parent: eth1, ipv4_gateway: 198.18.1.1/24, ipv4_ovn_ranges: [198.18.1.100-198.18.1.199]}
    ovn_networks:
      - {name: web, network: UPLINK, ipv4_address: 10.10.1.1/24, ipv4_nat: true, ipv6_address: "fd42:10:1::1/64"}
    ovn_instances:
      - {name: c1, host: host1, nics: [{network: web, netns: c1}]}
