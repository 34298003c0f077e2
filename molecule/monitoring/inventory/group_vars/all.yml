# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
ovn_metrics: true
ovn_metrics_interval: 15
ovn_central_backup_schedule: minutely
ovn_central_backup_keep: 3

ovn_uplinks:
  - name: UPLINK
    parent: eth1
    ipv4_gateway: 198.18.1.1/24
    ipv4_ovn_ranges: [198.18.1.100-198.18.1.199]
    ipv4_routes: [198.18.1.48/29]
    dns_nameservers: [198.18.1.1]

ovn_networks:
  - {name: net1, network: UPLINK, ipv4_address: 10.10.1.1/24, ipv6_address: none, ipv4_nat: true}

ovn_instances:
  - {name: c1, host: host1, nics: [{name: eth0, network: net1, netns: c1}]}
  - {name: c2, host: host2, nics: [{name: eth0, network: net1, netns: c2}]}
