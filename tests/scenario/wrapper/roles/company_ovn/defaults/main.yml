# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
ovn_networks:
  - {name: apps, network: DMZ, ipv4_address: 10.20.1.1/24, ipv4_nat: false, ipv6_address: none}
ovn_network_acls:
  - name: web
    ingress: [{action: allow, protocol: tcp, destination_port: "80"}, {action: allow, protocol: icmp4}]
    egress: [{action: allow}]
ovn_instances:
  - {name: web, host: hv1.example, nics: [{network: apps, type: docker, security_acls: [web]}]}
  - {name: vm, host: hv2.example, nics: [{network: apps, type: tap, tap_user: libvirt-qemu}]}
ovn_container_pools:
  - {name: jobs, host: hv2.example, network: apps, ipv4_range: 10.20.1.64/26, size: 10}
ovn_expectations:
  - {from: vm, to: web, port: 80}
  - {from: vm, to: web, port: 22, reachable: false}
