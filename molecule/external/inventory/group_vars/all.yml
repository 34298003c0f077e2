# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
ovn_tls: false
ovn_uplinks: []

# The tests override the lab_* variables.
lab_interfaces: [{chassis: host2, name: eth1}]
lab_tunnels: [{name: office, protocol: vxlan, local: 198.18.0.12, remote: [198.18.0.1], id: 42, port: 4789}]
lab_connected: true
lab_acl: {name: web}

ovn_networks:
  - name: net1
    ipv4_address: 10.10.1.1/24
    ipv6_address: none
    ipv4_dhcp_ranges: [10.10.1.2-10.10.1.99]
    bridge_external_interfaces: "{{ lab_interfaces }}"
    tunnels: "{{ lab_tunnels }}"
    security_acls_default_ingress_logged: true

ovn_network_acls:
  - name: "{{ lab_acl.name }}"
    renamed_from: "{{ lab_acl.renamed_from | default('') }}"
    log_rate_limit: 5
    ingress:
      - {action: allow, protocol: icmp4, source: 10.10.1.0/25, state: logged}

ovn_instances:
  - {name: c1, host: host1, nics: [{network: net1, netns: c1, mtu: 1300, ipv4_gateway: 10.10.1.200}]}
  - {name: c2, host: host1, nics: [{network: net1, netns: c2, connected: "{{ lab_connected }}"}]}
  - {name: www, host: host2, nics: [{network: net1, netns: www, security_acls: ["{{ lab_acl.name }}"]}]}
