# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
ovn_uplinks:
  - name: UPLINK
    type: physical
    parent: eth1
    ipv4_gateway: 198.18.1.1/24
    ipv4_ovn_ranges: [198.18.1.100-198.18.1.199]
    ipv6_gateway: fd42:18:1::1/64
    ipv6_ovn_ranges: ["fd42:18:1::100-fd42:18:1::1ff"]
    dns_nameservers: [198.18.1.1, "fd42:18:1::1"]

ovn_networks:
  - name: net1
    network: UPLINK
    ipv4_address: 10.20.1.1/24
    ipv6_address: fd42:20:1::1/64
    ipv4_nat: true
    ipv6_nat: true

ovn_instances:
  - {name: u1, host: host1, nics: [{name: eth0, network: net1, netns: u1}]}
  - {name: u2, host: host2, nics: [{name: eth0, network: net1, netns: u2}]}
  - {name: u3, host: host3, nics: [{name: eth0, network: net1, netns: u3}]}
