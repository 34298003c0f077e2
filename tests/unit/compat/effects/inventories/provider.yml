# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A provider network without port security, in which only one NIC has an ACL.
0.5.0:
  all:
    children:
      ovn_central: {hosts: {central: {ansible_host: 198.18.0.1}}}
      ovn_chassis: {hosts: {h0: {ansible_host: 198.18.0.10}}}
      ovn_gateways: {hosts: {h0: {}}}
    vars:
      scale_converged: [central, h0]
      ovn_uplinks:
        - {name: LAN, parent: eth1, ipv4_gateway: 198.18.1.1/24, ipv4_ovn_ranges: [198.18.1.240-198.18.1.249]}
      ovn_networks:
        - {name: lan, provider: LAN}
      ovn_network_acls:
        - {name: web, ingress: [{action: allow, protocol: tcp, destination_port: "80"}]}
      ovn_instances:
        - {name: vpn, host: h0, nics: [{network: lan, netns: vpn}]}
        - {name: web, host: h0, nics: [{network: lan, netns: web, security_acls: [web]}]}
