# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
ovn_uplinks:
  - name: UPLINK
    parent: eth1
    ipv4_gateway: 198.18.1.1/24
    ipv4_ovn_ranges: [198.18.1.100-198.18.1.199]
    ipv4_routes: [198.18.1.48/29]
    ipv6_gateway: fd42:18:1::1/64
    ipv6_ovn_ranges: ["fd42:18:1::100-fd42:18:1::1ff"]
    ipv6_routes: ["fd42:18:1::50/125"]
  - name: ovnbr0
    type: bridge
    managed: true
    ipv4_address: 10.173.0.1/24
    ipv4_ovn_ranges: [10.173.0.100-10.173.0.199]
    ipv4_nat: true
    ipv6_address: fd42:173::1/64
    ipv6_nat: true

# The tests make host2 fail. On each uplink, it is the active gateway of one network and the standby of another.
ovn_networks:
  - name: net1
    network: UPLINK
    chassis_order: [host2, host1]
    ipv4_address: 10.10.1.1/24
    ipv6_address: "fd42:10:1::1/64"
    ipv4_nat: true
    ipv6_nat: true
  - name: net2
    network: UPLINK
    chassis_order: [host1, host2]
    ipv4_address: 10.10.2.1/24
    ipv6_address: "fd42:10:2::1/64"
    ipv4_nat: true
    ipv6_nat: true
  - name: net3
    network: ovnbr0
    chassis_order: [host2, host1]
    ipv4_address: 10.10.3.1/24
    ipv6_address: "fd42:10:3::1/64"
    ipv4_nat: true
    ipv6_nat: true
  - name: net4
    network: ovnbr0
    chassis_order: [host1, host2]
    ipv4_address: 10.10.4.1/24
    ipv6_address: "fd42:10:4::1/64"
    ipv4_nat: true
    ipv6_nat: true

# An instance on host3 would do the job of the witness.
ovn_instances:
  - {name: c1, host: host1, nics: [{network: net1, netns: c1, configure_netns: true}]}
  - {name: c2, host: host1, nics: [{network: net2, netns: c2, configure_netns: true}]}
  - {name: c3, host: host1, nics: [{network: net3, netns: c3, configure_netns: true}]}
  - {name: c4, host: host1, nics: [{network: net4, netns: c4, configure_netns: true}]}
  # These receive the inbound traffic while host1 has no cable.
  - {name: q1, host: host2, nics: [{network: net1, netns: q1, configure_netns: true}]}
  - {name: q2, host: host2, nics: [{network: net2, netns: q2, configure_netns: true}]}

ovn_network_forwards:
  - network: net1
    listen_address: 198.18.1.51
    ports: &c1 [{protocol: udp, listen_port: "7001", target_instance: c1}, {protocol: udp, listen_port: "7011", target_instance: q1}]
  - {network: net1, listen_address: "fd42:18:1::51", ports: *c1}
  - network: net2
    listen_address: 198.18.1.52
    ports: &c2 [{protocol: udp, listen_port: "7002", target_instance: c2}, {protocol: udp, listen_port: "7012", target_instance: q2}]
  - {network: net2, listen_address: "fd42:18:1::52", ports: *c2}
  - {network: net3, host: host1, listen_address: 198.18.0.11, ports: &c3 [{protocol: udp, listen_port: "7003", target_instance: c3}]}
  - {network: net3, host: host1, listen_address: "fd42:18::11", ports: *c3}
  - {network: net3, host: host2, listen_address: 198.18.0.12, ports: *c3}
  - {network: net3, host: host2, listen_address: "fd42:18::12", ports: *c3}
  - {network: net4, host: host1, listen_address: 198.18.0.11, ports: &c4 [{protocol: udp, listen_port: "7004", target_instance: c4}]}
  - {network: net4, host: host1, listen_address: "fd42:18::11", ports: *c4}
