# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The databases, and the instance that looks outside, are on host1: the gateway is on the other two, as long as one of them is up.
ovn_networks: "{{ networks + (late_networks if late | default(false) | bool else []) }}"
late_networks:
  - {name: late, network: UPLINK, ipv4_address: 10.10.8.1/24, ipv4_nat: false, ipv6_address: none,
     state: "{{ late_state | default('present') }}"}
networks:
  - name: net1
    network: UPLINK
    chassis_order: "{{ order | default(['host2', 'host3', 'host1']) }}"
    ipv4_address: 10.10.1.1/24
    ipv6_address: fd42:10:1::1/64
    ipv4_nat: true
    ipv6_nat: true

ovn_instances:
  - {name: c1, host: host1, nics: [{name: eth0, network: net1, netns: c1}]}
  - {name: c2, host: host2, nics: [{name: eth0, network: net1, netns: c2}]}

# What goes wrong when a test says so: a host's wire to the uplink, or the way to log in to it.
ovn_uplink_parents: "{{ {'UPLINK': 'no-such-link'} if inventory_hostname == broken | default('') else {} }}"
