# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
ovn_uplink_failover_hold_time: 4

# A run must keep the monitor's report even if it replaces the other options.
ovn_chassis_settings: {cms_options: {rack: r1}, replace: true}

ovn_networks:
  - name: net1
    network: UPLINK
    chassis_order: [host2, host1, host3]
    ipv4_address: 10.10.1.1/24
    ipv6_address: fd42:10:1::1/64
    ipv4_nat: true
    ipv6_nat: true

ovn_instances:
  - {name: c1, host: host1, nics: [{name: eth0, network: net1, netns: c1}]}
