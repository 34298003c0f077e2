# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
ovn_networks:
  - name: net1
    network: UPLINK
    chassis_order: [host2, host3, host1]
    ipv4_address: 10.10.1.1/24
    ipv6_address: none
    ipv4_nat: true

ovn_instances:
  - {name: c1, host: host1, nics: [{name: eth0, network: net1, netns: c1}]}
  - {name: c3, host: host3, nics: [{name: eth0, network: net1, netns: c3}]}
