# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
ovn_uplinks:
  - {name: LAN, parent: eth1, ipv4_gateway: 198.18.1.1/24}
ovn_networks:
  - {name: machines, network: none, ipv4_address: 10.14.0.1/24, ipv6_address: "fd42:14::1/64"}
  - {name: net1, network: none, ipv4_address: 10.10.1.1/24, ipv6_address: none}
  - {name: lan-vm1, provider: LAN}

ovn_network_acls:
  - name: echo
    ingress: [{action: allow, protocol: tcp, destination_port: 7}, {action: allow, protocol: icmp4}]
    egress: [{action: allow}]

ovn_instances:
  - name: vm1
    host: host1
    nics:
      - {name: eth0, network: machines, type: tap, host_name: tap-vm1, hwaddr: "02:42:0e:00:00:21", ipv4_address: 10.14.0.21}
  - name: p1
    host: host2
    nics:
      - {name: eth0, network: machines, netns: p1, ipv4_address: 10.14.0.22}
  # Connects to the virtual machine while that migrates between the other two hosts.
  - name: client
    host: host3
    nics:
      - {network: machines, netns: client, configure_netns: true}
  # One instance for each manager in the guide to instances, and one that pings them.
  - {name: p, host: host1, nics: [{network: net1, netns: p}]}
  - {name: web, host: host4, nics: [{network: net1, ipv4_address: 10.10.1.11, netns: web, configure_netns: true}]}
  - name: domain
    host: host4
    nics: [{network: net1, ipv4_address: 10.10.1.12, type: tap, host_name: tap-vm1, hwaddr: "52:54:00:00:00:01"}]
  - name: c1
    host: host4
    nics: [{network: net1, ipv4_address: 10.10.1.13, type: link, host_name: c1-host, hwaddr: "00:16:3e:00:00:01"}]
  - name: n1
    host: host4
    nics: [{network: net1, ipv4_address: 10.10.1.14, type: link, host_name: n1-host, hwaddr: "00:16:3e:00:00:02"}]

# The tests start the other instances.
lab_instances: "{{ {'host1': ['p'], 'host2': ['p1']}.get(inventory_hostname, []) }}"
