# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
cluster_access:
  OVN_NB_DB: ssl:198.18.0.11:6641,ssl:198.18.0.12:6641,ssl:198.18.0.13:6641
  OVN_SB_DB: ssl:198.18.0.11:6642,ssl:198.18.0.12:6642,ssl:198.18.0.13:6642
  OVN_CA_CERT: /etc/ovn/pki/central/current/authority.pem
  OVN_CERTIFICATE: /etc/ovn/pki/central/current/cert.pem
  OVN_PRIVATE_KEY: /etc/ovn/pki/central/current/key.pem

# playbooks/site.yml has built the cluster and wired the uplink. All that is in it is one document, for overlay.ovn.networks.
ovn_uplinks: "{{ document.uplinks | map('dict2items') | map('selectattr', 'key', 'in', ['name', 'type', 'parent']) | map('items2dict') }}"
ovn_networks: []
ovn_instances: []
lab_instances: >-
  {{ document.network_nics | selectattr('requested_chassis', 'equalto', inventory_hostname) | map(attribute='instance') | unique }}

# Names of the network web, served outside; whoever has the key may transfer the zone of names, the outside itself those that lead back.
ovn_dns_auto_update: false  # This scenario tests the dns playbook.
ovn_dns_addresses: [198.18.1.1, "fd42:18:1::1"]
ovn_dns_zones:
  - name: web.example
    dns_nameservers: [ns.web.example]
    dns_contact: dns.admin@web.example
    records:
      - name: ns
        entries: [{type: A, value: 198.18.1.1}, {type: AAAA, value: "fd42:18:1::1"}]
      - name: www
        entries: [{type: CNAME, value: w1.web.example}]
      - name: "@"
        entries: [{type: MX, value: 10 w2.web.example, ttl: 600}, {type: TXT, value: the servers}]
    peers:
      - {name: secondary, key: YSBzZWNyZXQgb2YgdGhpcyBsYWIgb25seSwgYXMgaXQgaXM=}
  - name: 0.11.10.in-addr.arpa
    dns_nameservers: [ns.web.example]
    peers: &neighbours
      - {name: ipv4, address: 198.18.1.1}
      - {name: ipv6, address: "fd42:18:1::1"}
  - name: 0.0.0.0.0.0.0.0.1.1.0.0.2.4.d.f.ip6.arpa
    dns_nameservers: [ns.web.example]
    peers: *neighbours

document:
  uplinks:
    - name: UPLINK
      type: physical
      parent: eth1
      ipv4_gateway: 198.18.1.1/24
      ipv4_ovn_ranges: [198.18.1.100-198.18.1.199]
      # Part of the uplink's own subnet, and what lies behind it.
      ipv4_routes: [198.18.1.208/28, 198.18.2.0/24, 10.50.0.0/16]
      ipv6_gateway: fd42:18:1::1/64
      ipv6_ovn_ranges: ["fd42:18:1::100-fd42:18:1::1ff"]
      ipv6_routes: ["fd42:18:1::2:0/112", "fd42:18:2::/64", "fd42:50::/32"]
      dns_nameservers: [198.18.1.1, "fd42:18:1::1"]
      ovn_ingress_mode: l2proxy

  networks:
    # Servers: fixed and dynamic addresses, every option that DHCP and router advertisements carry.
    - name: web
      network: UPLINK
      chassis: [host1, host2]
      bridge_mtu: 1400
      dns_domain: web.lab
      dns_search: [web.lab, app.lab]
      ipv4_address: 10.11.0.1/24
      ipv4_nat: true
      ipv4_dhcp_expiry: 20m
      ipv4_dhcp_ranges: [10.11.0.50-10.11.0.59]
      # A client that is given routes does not look at the gateway (RFC 3442).
      ipv4_dhcp_routes: ["0.0.0.0/0,10.11.0.1", "10.31.0.0/24,10.11.0.12"]
      ipv6_address: fd42:11::1/64
      ipv6_nat: true
      ipv6_dhcp_stateful: true
      dns_zone_forward: [web.example]
      dns_zone_reverse_ipv4: 0.11.10.in-addr.arpa
      dns_zone_reverse_ipv6: 0.0.0.0.0.0.0.0.1.1.0.0.2.4.d.f.ip6.arpa
    # Their peer: IPv6 addresses made from the prefix.
    - name: app
      network: UPLINK
      chassis: [host1, host2]
      dns_domain: app.lab
      ipv4_address: 10.12.0.1/24
      ipv4_nat: true
      ipv6_address: fd42:12::1/64
      ipv6_nat: true
    # The outside sees its instances under their own addresses. An ACL on the whole network.
    - name: open
      network: UPLINK
      chassis: [host1, host2]
      ipv4_address: 10.50.1.1/24
      ipv4_nat: false
      ipv6_address: fd42:50:1::1/64
      ipv6_nat: false
      security_acls: [published]
    # The same as Incus does it: one list of addresses instead of a translation of each to itself.
    - name: proxied
      flavor: incus
      l2proxy: arp_proxy
      network: UPLINK
      chassis: [host1, host2]
      ipv4_address: 10.50.2.1/24
      ipv4_nat: false
      ipv6_address: fd42:50:2::1/64
      ipv6_nat: false
    # ACLs on its NICs.
    - name: guarded
      network: UPLINK
      chassis: [host1, host2]
      ipv4_address: 10.13.0.1/24
      ipv4_nat: true
      ipv6_address: fd42:13::1/64
      ipv6_nat: true
      ipv6_dhcp_stateful: true
    # Instances reach each other through the router only.
    - name: routed
      network: UPLINK
      chassis: [host1, host2]
      ipv4_address: 10.14.0.1/24
      ipv4_nat: true
      ipv4_l3only: true
      ipv6_address: fd42:14::1/64
      ipv6_nat: true
      ipv6_dhcp_stateful: true
      ipv6_l3only: true
    # No way out, no default route, no names.
    - name: quiet
      network: none
      dns_mode: none
      ipv4_address: 10.15.0.1/24
      ipv4_dhcp_gateway: none
      ipv6_address: fd42:15::1/64
    # A peer of guarded that shares its ACLs.
    - name: vault
      network: none
      ipv4_address: 10.16.0.1/24
      ipv6_address: fd42:16::1/64
    # An unrelated tenant with the subnets of guarded.
    - name: twin
      network: none
      ipv4_address: 10.13.0.1/24
      ipv6_address: fd42:13::1/64
      ipv6_dhcp_stateful: true

  network_peers:
    - {network: web, target_network: app}
    - {network: guarded, target_network: vault}

  network_address_sets:
    - {name: partners, addresses: [198.18.1.1, "fd42:18:1::1"]}

  network_acls:
    - name: published
      ingress:
        - {action: allow, protocol: tcp, destination_port: ["80"]}
        - {action: allow, protocol: icmp4}
        - {action: allow, protocol: icmp6}
      egress:
        - {action: allow}
    - name: guard
      ingress: &guarded
        - {action: allow, protocol: tcp, destination_port: ["80"]}
        - {action: reject, protocol: tcp, destination_port: ["81"], state: logged}
        - {action: drop, protocol: tcp, destination_port: ["82"], state: logged}
        # The stronger rule wins, whatever their order.
        - {action: drop, protocol: tcp, destination_port: ["84"]}
        - {action: allow, protocol: tcp, destination_port: ["84"]}
        - {action: allow, protocol: tcp, destination_port: ["85"], state: disabled}
        - {action: allow, protocol: udp, destination_port: ["80"]}
        - {action: allow, protocol: tcp, destination_port: ["8001"], source: ["@internal"]}
        - {action: allow, protocol: tcp, destination_port: ["8002"], source: ["@external"]}
        - {action: allow, protocol: tcp, destination_port: ["8003"], source: [$partners]}
        - {action: allow, protocol: tcp, destination_port: ["8004"], source: [clients]}
    # The same in Incus' form.
    - name: guard-incus
      flavor: incus
      ingress: *guarded
    - name: clients
      egress:
        - {action: allow, protocol: tcp}
        - {action: drop, protocol: tcp, destination_port: ["81"]}
    - name: nothing

  network_nics:
    - network: web
      instance: w1
      requested_chassis: host1
      ipv4_address: 10.11.0.11
      ipv4_routes: [10.21.0.0/24]
      ipv4_routes_external: [198.18.2.64/30]
      ipv6_address: fd42:11::11
      ipv6_routes: ["fd42:21::/64"]
      ipv6_routes_external: ["fd42:18:2::64/126"]
    - network: web
      instance: w2
      requested_chassis: host2
      ipv4_address: 10.11.0.12
      port_security: false  # the next hop of ipv4_dhcp_routes
      ipv4_address_external: 198.18.1.211
      ipv6_address: fd42:11::12
      ipv6_address_external: fd42:18:1::2:211
    - {network: web, instance: w3, requested_chassis: host3}
    - {network: app, instance: a1, requested_chassis: host3, limits_ingress: 8Mbit, limits_egress: 4Mbit}
    - {network: app, instance: a2, requested_chassis: host1}
    - {network: app, instance: a2, name: vlan5, nested: eth0, vlan: 5, requested_chassis: host1}
    - {network: open, instance: o1, requested_chassis: host3}
    - network: proxied
      instance: p1
      requested_chassis: host3
      ipv4_routes_external: [198.18.2.68/30]
      ipv6_routes_external: ["fd42:18:2::68/126"]
    - network: guarded
      instance: g1
      requested_chassis: host1
      ipv4_address: 10.13.0.11
      ipv6_address: fd42:13::11
      security_acls: [guard]
    - network: guarded
      instance: g2
      requested_chassis: host3
      ipv4_address: 10.13.0.12
      ipv6_address: fd42:13::12
      security_acls: [guard-incus]
      security_acls_default_ingress_action: drop
      security_acls_default_ingress_logged: true
      security_acls_default_egress_action: allow
    - {network: guarded, instance: g3, requested_chassis: host2, security_acls: [clients]}
    - {network: guarded, instance: g4, requested_chassis: host2, security_acls: [nothing]}
    - {network: guarded, instance: g5, requested_chassis: host3}
    - {network: vault, instance: v1, requested_chassis: host1, security_acls: [guard]}
    - {network: vault, instance: v2, requested_chassis: host1, security_acls: [guard-incus]}
    - {network: vault, instance: v3, requested_chassis: host1, security_acls: [clients]}
    # Two NICs of unrelated tenants with the same addresses.
    - {network: guarded, instance: g6, requested_chassis: host3, ipv4_address: 10.13.0.16, ipv6_address: "fd42:13::16"}
    - network: twin
      instance: t1
      requested_chassis: host2
      ipv4_address: 10.13.0.16
      ipv6_address: fd42:13::16
      security_acls: [clients]
    - {network: routed, instance: r1, requested_chassis: host1}
    - {network: routed, instance: r2, requested_chassis: host3}
    - {network: quiet, instance: q1, requested_chassis: host1}
    - {network: quiet, instance: q2, requested_chassis: host3}

  network_forwards:
    - network: web
      listen_address: 198.18.1.210
      target_address: 10.11.0.11
      ports:
        - {protocol: tcp, listen_port: ["8080"], target_address: 10.11.0.12, target_port: ["80"]}
    - network: web
      listen_address: fd42:18:1::2:210
      target_address: fd42:11::11
      ports:
        - {protocol: tcp, listen_port: ["8080"], target_address: "fd42:11::12", target_port: ["80"]}
    - network: web
      listen_address: 198.18.1.211
      ports:
        - {protocol: udp, listen_port: [5000-5001], target_address: 10.11.0.12, target_port: [80-81]}
    - network: web
      listen_address: fd42:18:1::2:211
      ports:
        - {protocol: udp, listen_port: [5000-5001], target_address: "fd42:11::12", target_port: [80-81]}
    # Outside the uplink's subnet: found on its wire, or by routes.
    - {network: web, listen_address: 198.18.2.10, target_address: 10.11.0.11}
    - {network: web, listen_address: "fd42:18:2::10", target_address: "fd42:11::11"}
    # Inside the network.
    - network: web
      listen_address: 10.11.0.200
      ports:
        - {protocol: tcp, listen_port: ["80"], target_address: 10.11.0.12}
    - network: web
      listen_address: fd42:11::200
      ports:
        - {protocol: tcp, listen_port: ["80"], target_address: "fd42:11::12"}
    - {network: guarded, listen_address: 198.18.1.213, target_address: 10.13.0.11}
    - {network: guarded, listen_address: "fd42:18:1::2:213", target_address: "fd42:13::11"}

  network_load_balancers:
    - network: web
      listen_address: 198.18.1.220
      healthcheck: true
      healthcheck_interval: 1
      healthcheck_timeout: 1
      healthcheck_success_count: 1
      healthcheck_failure_count: 1
      backends:
        - {name: w1, target_address: 10.11.0.11, target_port: ["80"]}
        - {name: w2, target_address: 10.11.0.12, target_port: ["80"]}
      ports:
        - {protocol: tcp, listen_port: ["80"], target_backend: [w1, w2]}
    # The same by the names of instances, whose addresses are looked up.
    - network: web
      listen_address: fd42:18:1::2:220
      pools:
        - name: servers
          target_port: 80
          instances: [{name: w1}, {name: w2}]
          healthcheck_interval: 1
          healthcheck_timeout: 1
      ports:
        - {protocol: tcp, listen_port: ["80"], target_pool: servers}
