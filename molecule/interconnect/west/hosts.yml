# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Failover needs a third chassis, because a gateway without any working tunnel assumes that it is isolated.
all:
  children:
    ovn_central:
      hosts:
        host2:
        host3:
        outside:
    ovn_chassis:
      hosts:
        host2: {ansible_host: 198.18.0.12}
        host3: {ansible_host: 198.18.0.13}
        outside:
    ovn_interconnect_gateways:
      hosts:
        host2:
        host3:
    ovn_interconnect:
      hosts:
        outside: {ansible_host: 198.18.0.1}
    lab:
      children:
        ovn_chassis:
        ovn_interconnect:
  vars:
    ovn_interconnect_site: west
    ovn_interconnect_peers:
      - {network: web, target_site: east, target_network: web}
    ovn_network_acls:
      - name: from-east
        ingress:
          - {action: allow, source: [10.10.1.0/24, "fd42:10:1::/64"], protocol: tcp, destination_port: "80"}
          - {action: allow, protocol: icmp4}
          - {action: allow, protocol: icmp6}
        egress:
          - {action: allow}
    ovn_networks:
      - {name: web, ipv4_address: "{{ subnet | default('10.20.1.1/24') }}", ipv6_address: "fd42:20:1::1/64", security_acls: [from-east]}
    ovn_instances:
      - {name: c2, host: outside, nics: [{network: web, netns: c2}]}
