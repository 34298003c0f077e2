# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A virtual machine on one host and a container on another, in one network.
ovn_uplinks: []
ovn_networks:
  - {name: machines, network: none, ipv4_address: 10.14.0.1/24, ipv6_address: "fd42:14::1/64"}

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

# A virtual machine is started by the tests.
lab_instances: "{{ ['p1'] if inventory_hostname == 'host2' else [] }}"
