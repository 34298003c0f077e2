# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
ovn_uplinks: []
ovn_networks:
  - {name: net1, network: none, ipv4_address: 10.10.1.1/24, ipv6_address: none}

ovn_instances:
  - {name: p, host: host1, nics: [{network: net1, netns: p}]}
  - {name: web, host: host4, nics: [{network: net1, ipv4_address: 10.10.1.11, netns: web, configure_netns: true}]}
  - name: vm1
    host: host4
    nics: [{network: net1, ipv4_address: 10.10.1.12, type: tap, host_name: tap-vm1, hwaddr: "52:54:00:00:00:01"}]
  - name: c1
    host: host4
    nics: [{network: net1, ipv4_address: 10.10.1.13, type: link, host_name: c1-host, hwaddr: "00:16:3e:00:00:01"}]
  - name: n1
    host: host4
    nics: [{network: net1, ipv4_address: 10.10.1.14, type: link, host_name: n1-host, hwaddr: "00:16:3e:00:00:02"}]

# The others are started by the tests.
lab_instances: "{{ ['p'] if inventory_hostname == 'host1' else [] }}"
