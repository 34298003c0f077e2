# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
ovn_tls: false

ovn_chassis_settings:
  monitor_all: true
  remote_probe_interval: 30000
  garp_max_timeout_sec: 30
  external_ids: {rack: r1}
  other_config: {max-idle: "20000"}
ovn_ovs_managers:
  - {target: "ptcp:6640:127.0.0.1", inactivity_probe: 10000}

# Each uplink has room for one router, so the data centre knows what leads to the network behind it (files/host2.sh).
ovn_uplinks:
  - name: BOND
    ipv4_gateway: 198.18.1.1/24
    ipv4_ovn_ranges: [198.18.1.100-198.18.1.100]
    ipv4_routes: [10.10.1.0/24]
    ipv6_gateway: fd42:18:1::1/64
    ipv6_ovn_ranges: ["fd42:18:1::100-fd42:18:1::100"]
    ipv6_routes: ["fd42:10:1::/64"]
  - name: VLAN
    ipv4_gateway: 198.18.2.1/24
    ipv4_ovn_ranges: [198.18.2.100-198.18.2.100]
    ipv4_routes: [10.10.2.0/24]
    ipv6_gateway: fd42:18:2::1/64
    ipv6_ovn_ranges: ["fd42:18:2::100-fd42:18:2::100"]
    ipv6_routes: ["fd42:10:2::/64"]
  - name: BRIDGE
    ipv4_gateway: 198.18.3.1/24
    ipv4_ovn_ranges: [198.18.3.100-198.18.3.100]
    ipv4_routes: [198.18.13.0/24]
    ipv6_gateway: fd42:18:3::1/64
    ipv6_ovn_ranges: ["fd42:18:3::100-fd42:18:3::100"]
  - name: OVSBOND
    ipv4_gateway: 198.18.4.1/24
    ipv4_ovn_ranges: [198.18.4.100-198.18.4.100]
    ipv4_routes: [10.10.4.0/24]
    ipv6_gateway: fd42:18:4::1/64
    ipv6_ovn_ranges: ["fd42:18:4::100-fd42:18:4::100"]
    ipv6_routes: ["fd42:10:4::/64"]

# Addresses are translated in net3 only, and its second instance is guarded.
ovn_networks:
  - {name: net1, network: BOND, ipv4_address: 10.10.1.1/24, ipv6_address: "fd42:10:1::1/64", ipv4_nat: false, ipv6_nat: false}
  - {name: net2, network: VLAN, ipv4_address: 10.10.2.1/24, ipv6_address: "fd42:10:2::1/64", ipv4_nat: false, ipv6_nat: false}
  - {name: net3, network: BRIDGE, ipv4_address: 10.10.3.1/24, ipv6_address: "fd42:10:3::1/64", ipv4_nat: true, ipv6_nat: true}
  - {name: net4, network: OVSBOND, ipv4_address: 10.10.4.1/24, ipv6_address: "fd42:10:4::1/64", ipv4_nat: false, ipv6_nat: false}

ovn_network_acls:
  - name: guard
    ingress:
      - {action: allow, protocol: icmp4}
      - {action: allow, protocol: icmp6}
      - {action: allow, protocol: tcp, destination_port: ["80"]}
      - {action: reject, protocol: tcp, destination_port: ["81"]}
      - {action: drop, protocol: tcp, destination_port: ["82"]}
    egress:
      - {action: allow}
ovn_network_forwards:
  - {network: net3, listen_address: 198.18.13.10, target_address: 10.10.3.12}
ovn_network_load_balancers:
  - network: net3
    listen_address: 198.18.13.20
    backends:
      - {name: e1, target_address: 10.10.3.11, target_port: ["80"]}
      - {name: e2, target_address: 10.10.3.12, target_port: ["80"]}
    ports:
      - {protocol: tcp, listen_port: ["80"], target_backend: [e1, e2]}

ovn_instances:
  - {name: c1, host: host1, nics: [{name: eth0, network: net1, netns: c1}]}
  - {name: c2, host: host2, nics: [{name: eth0, network: net1, netns: c2}]}
  - {name: d1, host: host1, nics: [{name: eth0, network: net2, netns: d1}]}
  - {name: d2, host: host2, nics: [{name: eth0, network: net2, netns: d2}]}
  - {name: e1, host: host1, nics: [{name: eth0, network: net3, netns: e1, ipv4_address: 10.10.3.11}]}
  - name: e2
    host: host2
    nics: [{name: eth0, network: net3, netns: e2, ipv4_address: 10.10.3.12, ipv4_address_external: 198.18.13.10, security_acls: [guard]}]
  - {name: f1, host: host1, nics: [{name: eth0, network: net4, netns: f1}]}
  - {name: f2, host: host2, nics: [{name: eth0, network: net4, netns: f2}]}
