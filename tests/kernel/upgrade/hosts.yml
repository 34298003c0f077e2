# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A site on the kernel datapath for tests/test_upgrade.py. It has no uplink, so all loss comes from restarts.
ovn_central:
  hosts:
    host1:
ovn_chassis:
  hosts:
    host1: {ansible_host: 198.18.255.11, ovn_encap_ip: 198.18.0.11, ovn_central_address: 198.18.0.11}
    host2: {ansible_host: 198.18.255.12, ovn_encap_ip: 198.18.0.12}
all:
  vars:
    ovn_tls: false
    ovn_networks:
      - {name: net1, ipv4_address: 10.10.1.1/24, ipv6_address: none}
    ovn_instances:
      - {name: c1, host: host1, nics: [{name: eth0, network: net1, netns: c1}]}
      - {name: c2, host: host2, nics: [{name: eth0, network: net1, netns: c2, ipv4_address: 10.10.1.12}]}
