# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A TLS site for tests/test_workloads.py, which sets the instances and forwards.
all:
  vars:
    ovn_status_ignore: [resolver-down]  # these hosts have no upstream router
    ovn_uplinks:
      - {name: ovnbr0, type: bridge, managed: true, ipv4_address: 10.173.0.1/24, ipv4_nat: true,
         ipv4_ovn_ranges: [10.173.0.100-10.173.0.199], dns_nameservers: [198.18.0.1]}
    ovn_networks:
      - {name: net1, network: ovnbr0, ipv4_address: 10.14.0.1/24, ipv4_nat: true, ipv6_address: none}
  children:
    ovn_central:
      hosts:
        host1: {ovn_central_address: 198.18.0.11}
    ovn_chassis:
      hosts:
        host1: {ansible_host: 198.18.255.11, ovn_encap_ip: 198.18.0.11, ovn_system_id: first}
        host2: {ansible_host: 198.18.255.12, ovn_encap_ip: 198.18.0.12, ovn_system_id: second}
