# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A site without optional features, for the users' playbooks. Only h1 differs from the inventory, and h2 is in maintenance.
0.3.0:
  all:
    children:
      ovn_central:
        hosts:
          central: {ansible_host: 198.18.0.1}
      ovn_chassis:
        hosts:
          h0: {ansible_host: 198.18.0.10}
          h1: {ansible_host: 198.18.0.11}
          h2: {ansible_host: 198.18.0.12, maintenance: true}
      ovn_gateways: {hosts: {h0: {}, h1: {}}}
      web: {hosts: {web1: {}}}
    vars:
      maintenance: false
      scale_converged: [central, h0, h2]
      ovn_uplinks:
        - {name: UPLINK, parent: eth1, ipv4_gateway: 198.18.1.1/24, ipv4_ovn_ranges: [198.18.1.100-198.18.1.199]}
      ovn_networks:
        - {name: net1, network: UPLINK, ipv4_address: 10.1.0.1/24, ipv4_nat: true, ipv6_address: none}
      ovn_instances:
        - {name: c0, host: h0, nics: [{network: net1, netns: c0}]}
        - {name: c2, host: h2, nics: [{network: net1, netns: c2}]}
