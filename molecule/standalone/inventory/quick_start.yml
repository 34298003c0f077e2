# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
all:
  children:
    ovn_central: {hosts: {host1: {ansible_host: 198.18.0.11}}}  # runs the OVN databases
    ovn_chassis: {hosts: {host1: {}}}                           # runs the instances
  vars:
    ansible_become: true
    ansible_pipelining: true          # one SSH call per module; remove it if sudo has requiretty
    ansible_python_interpreter: auto_silent  # no warning about the discovered Python
    ovn_uplinks:                      # a new bridge that reaches the outside through the host
      - {name: ovnbr0, type: bridge, managed: true, ipv4_address: 10.173.0.1/24, ipv4_nat: true,
         ipv4_ovn_ranges: [10.173.0.100-10.173.0.199]}
    ovn_networks:
      - {name: net1, network: ovnbr0, ipv4_address: 10.173.1.1/24, ipv4_nat: true, ipv6_address: none}
    ovn_instances:                    # a network namespace with an address, routes and DNS
      - {name: c1, host: host1, nics: [{network: net1, netns: c1, configure_netns: true}]}
