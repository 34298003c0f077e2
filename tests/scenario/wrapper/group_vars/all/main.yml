# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
ansible_user: admin
ansible_become: true
ansible_become_method: su
ansible_become_password: "{{ vault_sudo }}"
ovn_system_id: "{{ ansible_facts.hostname }}"
ovn_northbound_connection: ["ssl:198.18.7.7:6641"]
ovn_southbound_connection: ["ssl:198.18.7.7:6642"]
ovn_northbound_host: localhost
ovn_ca_cert: /etc/company/ca.pem
ovn_certificate: /etc/company/cert.pem
ovn_private_key: /etc/company/key.pem
ovn_ipsec: true
ovn_bgp_asn: 65001
ovn_status_outside: 198.18.9.9
ovn_uplinks:
  - name: DMZ
    parent: "{{ ansible_facts.default_ipv4.interface }}"
    vlan: 100
    ipv4_gateway: 198.18.5.1/24
    ipv4_ovn_ranges: [198.18.5.100-198.18.5.199]
    ipv4_routes: [10.20.0.0/16]
    ovn_ingress_mode: routed
    bgp_peers: [{name: core, address: 198.18.6.6, asn: 65000, password: "{{ vault_bgp }}"}]
