# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# IPsec with the user's certificates, and the options that need a single gateway. Do not edit the section of a published release.
0.3.0:
  all:
    children:
      ovn_central: {hosts: {h0: {}}}
      ovn_chassis: {hosts: {h0: {ansible_host: 198.18.0.1}}}
    vars:
      ovn_ipsec: true
      ovn_ipsec_packages: [openvswitch-ipsec, strongswan]
      ovn_ipsec_timeout: 30
      ovn_pki_files:
        central: {certificate: /srv/tls/central.pem, private_key: /srv/tls/central.key}
        chassis: {certificate: /srv/tls/chassis.pem, private_key: /srv/tls/chassis.key}
        ipsec: {certificate: /srv/tls/ipsec.pem, private_key: /srv/tls/ipsec.key}
      ovn_bgp_asn: 65000
      ovn_uplinks:
        - name: br0
          type: bridge
          managed: true
          ipv4_address: 10.173.0.1/24
          ipv4_nat: false
          ipv4_ovn_ranges: [10.173.0.100-10.173.0.199]
          ipv6_address: fd42:173::1/64
          ipv6_nat: false
          bgp_peers: [{address: 198.18.0.253, asn: 65002}]
          bgp_ipv4_nexthop: 198.18.0.1
          bgp_ipv6_nexthop: fd42:18::1
      ovn_networks:
        - {name: net1, network: br0}

2.0.0:
  all:
    vars:
      ovn_uplinks:
        - {name: br1, type: bridge, managed: true, ipv4_address: 10.174.0.1/24, ipv4_ovn_ranges: [10.174.0.100-10.174.0.199],
           ipv4_nat: true, host_metadata: true, host_routing: true}
