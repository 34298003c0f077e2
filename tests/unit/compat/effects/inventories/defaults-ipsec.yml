# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# IPsec, which excludes the interconnection, on a site with more chassis than gateways. Do not edit the section of a published release.
0.3.0:
  all:
    children:
      ovn_central: {hosts: {h0: {}}}
      ovn_chassis:
        hosts:
          h0: {ansible_host: 198.18.0.1}
          h1: {ansible_host: 198.18.0.11}
          h2: {ansible_host: 198.18.0.12}
      ovn_gateways: {hosts: {h0: {}, h1: {}}}
    vars:
      ovn_ipsec: true
      ovn_uplinks:
        - {name: UPLINK, parent: eth1, ipv4_gateway: 198.18.1.1/24, ipv4_ovn_ranges: [198.18.1.100-198.18.1.199]}
      ovn_networks:
        - {name: net1, network: UPLINK}
