# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A site that uses the interconnection databases of another site. Another tool runs OVN on h1.
# Do not edit the section of a published release.
0.3.0:
  all:
    children:
      ovn_central: {hosts: {h0: {}}}
      ovn_chassis:
        hosts:
          h0: {ansible_host: 198.18.0.1}
          h1:
            ansible_host: 198.18.0.11
            ovn_manage_packages: false
            ovn_manage_services: false
            ovn_ovs_ssl: {private_key: /srv/tls/key.pem, certificate: /srv/tls/cert.pem, ca_cert: /srv/tls/ca.pem, bootstrap_ca_cert: false,
                          external_ids: {rack: a}}
      ovn_interconnect_gateways: {hosts: {h0: {}}}
    vars:
      ovn_undo_history: true
      ovn_undo_keep: 5
      ovn_interconnect_site: west
      ovn_interconnect_northbound_connection: ["ssl:198.18.20.1:6645"]
      ovn_interconnect_southbound_connection: ["ssl:198.18.20.1:6646"]
      ovn_interconnect_ca_cert: "-----BEGIN CERTIFICATE-----database-----END CERTIFICATE-----"
      ovn_uplinks:
        - {name: UPLINK, parent: eth1, ipv4_gateway: 198.18.1.1/24, ipv4_ovn_ranges: [198.18.1.100-198.18.1.199]}
      ovn_networks:
        - {name: net1, network: UPLINK, chassis: [h0], chassis_absent: [h1]}
        - {name: extended, tunnels: [{name: far, protocol: gre, local: 198.18.0.1, remote: [198.18.9.1]}]}

2.0.0:
  all:
    vars:
      # A new network with external interfaces or tunnels must set this option.
      ovn_networks: [{amends: extended, ipv6_address: auto}]
