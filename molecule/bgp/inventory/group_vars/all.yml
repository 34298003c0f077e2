# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
lab_packages: [frr, nsd]

bgp_password: 'Zq7#lab?"x\y'
bgp_peers:
  - {address: 198.18.0.1, asn: 65001, password: "{{ bgp_password }}", holdtime: 30}

ovn_bgp_asn: 65000
ovn_uplinks:
  - name: UPLINK
    parent: eth1
    ovn_ingress_mode: routed
    shared_switch: "{{ shared | default(false) }}"
    ipv4_gateway: 198.18.1.1/24
    ipv4_ovn_ranges: [198.18.1.100-198.18.1.199]
    ipv4_routes: [10.10.1.0/24, 198.19.0.0/16]
    ipv6_gateway: fd42:18:1::1/64
    ipv6_ovn_ranges: [fd42:18:1::100-fd42:18:1::1ff]
    ipv6_routes: ["fd42:10:1::/64", "fd42:19::/32"]
    bgp_peers: "{{ bgp_peers + more_peers | default([]) }}"

ovn_networks:
  - name: net1
    network: UPLINK
    chassis_order: [host2, host1]
    ipv4_address: 10.10.1.1/24
    ipv6_address: fd42:10:1::1/64
    ipv4_nat: false
    ipv6_nat: false
  - name: net2
    network: UPLINK
    ipv4_address: 10.10.2.1/24
    ipv6_address: fd42:10:2::1/64
    ipv4_nat: true
    ipv6_nat: true
    ipv4_nat_address: 198.19.0.1
    ipv6_nat_address: fd42:19::1
    ipv6_dhcp_stateful: true

ovn_network_forwards:
  - {network: net2, listen_address: 198.19.0.2, target_address: 10.10.2.10}
  - {network: net2, listen_address: "fd42:19::2", target_address: "fd42:10:2::10"}

ovn_network_load_balancers:
  - network: net2
    listen_address: 198.19.0.3
    backends: [{name: d1, target_address: 10.10.2.10}]
    ports: [{protocol: tcp, listen_port: 80, target_backend: [d1]}]
  - network: net2
    listen_address: fd42:19::3
    backends: [{name: d1, target_address: "fd42:10:2::10"}]
    ports: [{protocol: tcp, listen_port: 80, target_backend: [d1]}]

ovn_instances:
  - name: c1
    host: host3
    nics:
      - name: eth0
        network: net1
        netns: c1
        ipv4_routes_external: ["{{ external_route | default('198.19.1.0/28') }}"]
        ipv6_routes_external: ["fd42:19:1::/64"]
  - name: d1
    host: host1
    nics: [{name: eth0, network: net2, netns: d1, ipv4_address: 10.10.2.10, ipv6_address: "fd42:10:2::10"}]

# Both configurations have a prefix that the collection's BGP daemon must neither accept nor announce.
frr_configurations:
  outside: |
    route-map nothing deny 10
    exit
    router bgp 65001
     bgp router-id 198.18.0.1
     no bgp ebgp-requires-policy
     no bgp network import-check
     neighbor ovn peer-group
     neighbor ovn remote-as 65000
     neighbor 198.18.0.11 peer-group ovn
     neighbor 198.18.0.11 password {{ bgp_password }}
     neighbor 198.18.0.12 peer-group ovn
     neighbor 198.18.0.12 password {{ bgp_password }}
     neighbor fd42:18::11 peer-group ovn
     neighbor fd42:18::12 peer-group ovn
     address-family ipv4 unicast
      network 10.99.1.0/24
     exit-address-family
     address-family ipv6 unicast
      neighbor ovn activate
      neighbor ovn route-map nothing out
     exit-address-family
  host1: |
    router bgp 64999
     no bgp network import-check
     address-family ipv4 unicast
      network 10.99.2.0/24
     exit-address-family
