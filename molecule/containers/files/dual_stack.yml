# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A network without ACLs, for the tests after the example.
ovn_networks:
  - {name: net2, network: none, ipv4_address: 10.173.2.1/24, ipv6_address: "fd42:173:2::1/64", ipv6_dhcp_stateful: true, bridge_mtu: 1400,
     ipv4_dhcp_routes: ["10.99.0.0/16,10.173.2.2"]}
ovn_instances:
  - name: client
    host: host1
    nics: [{network: net2, netns: client, configure_netns: true, ipv4_address: 10.173.2.2, ipv4_routes: [10.99.0.0/16]}]
  - {name: docker1, host: host1, nics: [{network: net2, type: docker, ipv4_address: 10.173.2.11, ipv6_address: "fd42:173:2::11"}]}
  - name: docker2
    host: host1
    nics: [{network: net2, type: docker, ipv4_address: 10.173.2.12, ipv6_address: "fd42:173:2::12", hwaddr: "00:16:3e:00:00:12"}]
  - name: podman1
    host: host1
    nics: [{network: net2, type: podman, ipv4_address: 10.173.2.21, ipv6_address: "fd42:173:2::21", host_name: podman1-host}]
  - {name: podman2, host: host1, nics: [{network: net2, type: podman, ipv4_address: 10.173.2.22, ipv6_address: "fd42:173:2::22"}]}
