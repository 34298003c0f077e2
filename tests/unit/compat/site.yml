# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

# The input of tests/tools/record_release.py. Later releases must accept it. Each archive in data/ holds its own copy.
---
document:
  uplinks:
    - name: UPLINK
      ipv4_gateway: 198.18.1.1/24
      ipv4_ovn_ranges: [198.18.1.100-198.18.1.199]
      ipv4_routes: [198.18.2.0/24, 10.0.0.0/8]
      ipv6_gateway: fd42:18:1::1/64
      ipv6_routes: ["fd42::/16"]
      dns_nameservers: [198.18.1.53]
  networks:
    - &red
      name: red
      network: UPLINK
      chassis: [host1, host2]
      ipv4_address: 10.1.0.1/24
      ipv6_address: fd42:1::1/64
      ipv4_nat: true
      ipv6_nat: true
      security_acls: [web]
    - {<<: *red, name: blue, ipv4_address: 10.2.0.1/24, ipv6_address: "fd42:2::1/64", ipv6_dhcp_stateful: true, security_acls: []}
    - {<<: *red, name: green, flavor: incus, ipv4_address: 10.3.0.1/24, ipv6_address: "fd42:3::1/64", security_acls: [mail]}
    - {<<: *red, name: grey, flavor: incus, ipv4_address: 10.4.0.1/24, ipv6_address: none, ipv4_l3only: true, security_acls: []}
    - {name: isolated, dns_domain: lab.example, bridge_mtu: 1400}
    - name: routed
      network: UPLINK
      ipv4_address: 10.5.0.1/28
      ipv6_address: none
      ipv4_nat: false
      ipv4_dhcp_ranges: [10.5.0.8-10.5.0.12]
  network_address_sets:
    - {name: partners, addresses: [198.18.64.0/24, "fd42:64::/64"]}
  network_acls:
    - name: web
      ingress:
        - {action: allow, protocol: tcp, destination_port: "80,443", source: $partners}
        - {action: allow, protocol: icmp4, source: "@internal"}
        - {action: allow, source: db}
      egress: [{action: allow}]
    - name: db
      ingress: [{action: allow, protocol: tcp, destination_port: "5432", source: web, state: logged}]
    - name: mail
      flavor: incus
      ingress: [{action: allow, protocol: tcp, destination_port: "25", source: mail}]
      egress: [{action: drop, destination: "@external"}, {action: allow, destination: mail}]
  network_peers:
    - {network: red, target_network: blue}
    - {network: green, target_network: grey}
  network_nics:
    - {network: red, instance: c2, ipv4_address: 10.1.0.12, security_acls: [db], ipv4_routes: [10.20.0.0/24]}
    - {network: red, instance: c1, ipv4_address: 10.1.0.11, requested_chassis: host1, limits_max: 10Mbit}
    - {network: red, instance: c1, name: eth1, nested: eth0, vlan: 5}
    - {network: blue, instance: d2, ipv4_routes_external: [198.18.2.64/30]}
    - {network: blue, instance: d1, ipv4_address: 10.2.0.11, ipv6_address: "fd42:2::11", security_acls: [db]}
    - {network: green, instance: e1, ipv4_address: 10.3.0.11, ipv4_address_external: 198.18.2.30}
    - {network: grey, instance: f1, ipv4_address: 10.4.0.11}
    - {network: isolated, instance: g1, security_promiscuous: true, port_security: false}
    - {network: routed, instance: h1}
  network_forwards:
    - network: red
      listen_address: 198.18.2.10
      target_address: 10.1.0.11
      ports: [{protocol: tcp, listen_port: "80,443", target_address: 10.1.0.12}]
    - {network: green, listen_address: 198.18.2.30, target_address: 10.3.0.11}
    - {network: green, listen_address: 10.3.0.200, target_address: 10.3.0.11}
  network_load_balancers:
    - network: blue
      listen_address: 198.18.2.20
      healthcheck: true
      backends: [{name: b1, target_address: 10.2.0.11, target_port: "80"}]
      ports: [{protocol: tcp, listen_port: "80", target_backend: [b1]}]

topology:
  address_sets: [{name: office, addresses: [10.9.1.0/24]}]
  dhcp_options:
    - {name: lan, cidr: 10.9.0.0/24, options: {server_id: 10.9.0.1, server_mac: "00:16:3e:00:09:01", lease_time: "3600"}}
  dns: [{name: lan, records: {p1.example: 10.9.0.5}}]
  load_balancers: [{name: lb, protocol: tcp, vips: {"10.9.0.50:80": "10.9.0.5:80"}}]
  meters: [{name: slow, unit: pktps, bands: [{action: drop, rate: 10}]}]
  switches:
    - name: sw
      load_balancer: [lb]
      dns_records: [lan]
      ports: [{name: p1, addresses: ["00:16:3e:00:09:05 10.9.0.5"], dhcpv4_options: lan}]
  port_groups:
    - name: pg
      ports: [p1]
      acls: [{direction: to-lport, priority: 10, match: outport == @pg && ip4.src == $office, action: drop}]
  routers:
    - name: lr
      ports: [{name: lr-sw, mac: "00:16:3e:00:09:01", networks: [10.9.0.1/24], gateway_chassis: [{chassis_name: host1, priority: 1}]}]
      static_routes: [{ip_prefix: 0.0.0.0/0, nexthop: 10.9.0.254}]
      nat: [{type: snat, external_ip: 10.9.0.1, logical_ip: 10.9.1.0/24}]
      policies: [{priority: 10, match: ip4.src == $office, action: drop}]

# The changes of the undo history.
changes:
  - - networks
    - network_acls: [{name: db, ingress: [{action: allow, source: web}]}]
      network_nics: [{network: grey, instance: f1, state: absent}]
  - - networks
    - networks: [{name: new, network: UPLINK, ipv4_address: 10.6.0.1/24, ipv6_address: none, ipv4_nat: true, security_acls: [web]}]
  - - topology
    - topology: {load_balancers: [{name: lb, state: absent}], switches: [{name: sw2}]}

# The interfaces of a host, and the tasks that run on it.
host_setup:
  - ip link add eth1 type veth peer name eth1-wire
  - ip link add br0 type bridge
  - ip link add eth2 master br0 type veth peer name eth2-wire
  - ip link set br0 up
host_tasks:
  - [ovs_bridge, {name: br-int, datapath_type: netdev}]
  - [ovs_bridge, {name: br-ex, datapath_type: netdev}]
  - [uplink, {name: physical, parent: eth1, mtu: 1400, datapath_type: netdev}]
  - [uplink, {name: bridged, parent: br0, datapath_type: netdev}]
  - [uplink, {name: mapped, parent: br-ex}]
  - [nic, {iface_id: p1, netns: "@NETNS@", guest_name: eth0, hwaddr: "00:16:3e:00:09:05", mtu: 1442, wait: false}]
  - [nic, {iface_id: p2, type: tap, name: tap-vm, wait: false}]

# An upgrade that has started.
upgrade: {name: upgrade-1, previous_packages: {ovn-host: 23.03.1-1~deb12u2}}

# Since 0c3bb8c4: port security, migrations, published ports and containers. The resources are added to the document above.
format_4:
  document:
    uplinks:
      - {name: br1, type: bridge, managed: true, ipv4_address: 10.8.0.1/24, ipv4_ovn_ranges: [10.8.0.100-10.8.0.199]}
    networks:
      - {<<: *red, name: secure, network: br1, ipv4_address: 10.7.0.1/24, ipv6_address: "fd42:7::1/64", ipv6_nat: false,
         port_security: true}
    network_nics:
      - {network: secure, instance: s1, shared_addresses: [10.7.0.100]}
      - {network: secure, instance: s2, shared_addresses: [10.7.0.100], ipv4_routes: [10.21.0.0/24]}
      - {network: secure, instance: s3, port_security: false}
      - {network: secure, instance: vm1, requested_chassis: host1, migrate_to: host2}
    network_forwards:
      - network: secure
        host: host1
        listen_address: 198.18.0.11
        ports: [{protocol: tcp, listen_port: "80", target_instance: s1, target_port: "8080"}]
  host_setup:
    - ip link add eth0 up type veth peer name eth0-wire
    - ip address add 198.18.0.11/24 dev eth0
    - sysctl -w net.ipv4.ip_forward=0
  host_tasks:
    - [ovs_bridge, {name: br-int, datapath_type: netdev}]
    - - uplink
      - name: br1
        parent: br1
        datapath_type: netdev
        managed_bridge: {ipv4_address: 10.8.0.1/24, ipv4_ovn_ranges: [10.8.0.100-10.8.0.199], ipv4_nat: true, dns_nameservers: [198.18.0.1]}
    - - published_ports
      - forwards: [{listen_address: 198.18.0.11, bridge: br1, router_address: 10.8.0.100, ports: [{protocol: tcp, listen_port: ["80"]}]}]
    - - nic
      - iface_id: recorded-docker
        hwaddr: "00:16:3e:00:07:02"
        container: {runtime: docker, name: s1, network: secure}
        guest_config: {addresses: [10.7.0.2/24], routes: [{to: 0.0.0.0/0, via: 10.7.0.1}], nameservers: [10.8.0.1], search: [ovn]}
        wait: false
    - - nic
      - iface_id: recorded-podman
        hwaddr: "00:16:3e:00:07:03"
        container: {runtime: podman, name: s2, network: secure}
        guest_config: {addresses: [10.7.0.3/24], routes: [{to: 0.0.0.0/0, via: 10.7.0.1}], nameservers: [10.8.0.1], search: [ovn]}
        wait: false

# Since 0.3.0: shared external switches, ACL rules in several rows, container pools, Compose projects and rules for Docker's firewall.
format_5:
  document:
    uplinks:
      - {name: SHARED, shared_switch: true, ipv4_gateway: 198.18.5.1/24, ipv4_ovn_ranges: [198.18.5.100-198.18.5.199],
         ipv4_routes: [198.18.6.0/24]}
    networks:
      - &shared {name: shared1, network: SHARED, chassis: [host1, host2], ipv4_address: 10.10.0.1/24, ipv6_address: none, ipv4_nat: true}
      - {<<: *shared, name: shared2, ipv4_address: 10.11.0.1/24}
    network_acls:
      - {name: apps, ingress: [{action: allow, source: apps}]}
    network_forwards:
      - {network: shared1, listen_address: 198.18.5.100, target_address: 10.10.0.2}
      - {network: shared2, listen_address: 198.18.6.10, ports: [{protocol: udp, listen_port: "53", target_address: 10.11.0.2}]}
  # The recorder adds 50 NICs with these options, which splits the ACL rule into several rows.
  pool_nic: {network: shared1, name: pool.apps, port_security: true, security_acls: [apps]}
  # Added to the options of the managed bridge's uplink.
  uplink_options: {docker_firewall: true}
  host_tasks:
    - - nic
      - iface_id: recorded-compose
        hwaddr: "00:16:3e:00:07:04"
        container: {runtime: docker, name: s3, network: secure, compose_project: shop, order: 1, isolated: true}
        guest_config: {addresses: [10.7.0.4/24], routes: [{to: 0.0.0.0/0, via: 10.7.0.1}]}
        wait: false
    - - nic
      - iface_id: recorded-pool
        hwaddr: "00:16:3e:00:10:41"
        container: {runtime: podman, name: recorded-apps-10-10-0-65, network: apps, pool: recorded-apps}
        guest_config: {addresses: [10.10.0.65/24], routes: [{to: 0.0.0.0/0, via: 10.10.0.1}]}
        wait: false

# Since 0.4.0: witnesses, cold standbys, DHCP options, NICs with several hosts and the underlay firewall. The recorder evacuates host2.
# tests/tools/record_services.py adds a failed uplink and the records of other host features.
format_6:
  document:
    networks:
      - name: boot
        network: UPLINK
        chassis: [host1, host3]
        chassis_witnesses: [host4, host5]
        ipv4_address: 10.13.0.1/24
        ipv4_nat: true
        ipv4_nat_routes: true
        ipv4_dhcp_options: {bootfile_name: pxelinux.0, ntp_server: 10.13.0.5}
        ipv6_address: none
        dns_zone_forward: [lab.example]
      - {name: cold, network: UPLINK, chassis: [host2], chassis_standby: [host1], ipv4_address: 10.14.0.1/24, ipv4_nat: true,
         ipv6_address: none}
    network_nics:
      - {network: boot, instance: vm2, ipv4_address: 10.13.0.12, requested_chassis: "host1,host3", ipv4_routes: [10.22.0.0/24]}
  host_tasks:
    - [_underlay_firewall, {hosts: [198.18.0.11, 198.18.0.12], clients: [198.18.0.20], ports: [6081/udp, 6642/tcp]}]

# Since 0.5.0: provider networks.
format_7:
  document:
    networks:
      - {name: lan, provider: UPLINK, port_security: true}
    network_acls:
      - {name: media, ingress: [{action: allow, source: [media]}], egress: [{action: allow}]}
    network_nics:
      - {network: lan, instance: tv, ipv4_address: 198.18.1.15, security_acls: [media]}
      - {network: lan, instance: radio, ipv4_address: 198.18.1.16, security_acls: [media]}

# Since 0.6.0: provider NICs that are exempt from connection tracking.
format_8:
  document:
    network_nics:
      - {network: lan, instance: vpn, ipv4_address: 198.18.1.17, port_security: false}
      - {network: lan, instance: printer, ipv4_address: 198.18.1.18}

# Since 0.7.0: a load balancer on a host's address, session affinity and a drained member.
format_9:
  document:
    network_load_balancers:
      - network: secure
        host: host1
        listen_address: 198.18.0.11
        session_affinity: true
        pools: [{name: app, target_port: 8080, instances: [{name: s1}, {name: s2}]}]
        ports: [{protocol: tcp, listen_port: "8000", target_pool: app}]
  drain: {network: secure, instance: s2, state: drained, force: true, wait: none}

# Since 1.1.0: several provider networks on one uplink, with a trunk, a migrating NIC and a migrated one.
format_10:
  document:
    uplinks:
      - {name: TRUNK, ipv4_gateway: 198.18.9.1/24, vlan_tagged: [10, 20]}
    networks:
      - {name: lan-fw, provider: TRUNK}
      - {name: lan-vm, provider: TRUNK}
      - {name: lan-old, provider: TRUNK}
    network_nics:
      - {network: lan-fw, instance: firewall, security_promiscuous: true}
      - {network: lan-vm, instance: mover, ipv4_address: 198.18.9.20, requested_chassis: host1, migrate_to: host2}
      - {network: lan-old, instance: settler, requested_chassis: host2}
  earlier_nic: {network: lan-old, instance: settler, requested_chassis: host1, migrate_to: host2}

# Since 2.0.0: DNS names, last choices of gateway, direct routing, guest routes, the site's underlay, options of managed bridges, the
# witnesses and cold standbys of peerings between sites, and a run that has a host in maintenance. tests/tools/record_timers.py adds the
# default services and their backups.
format_11:
  underlay: {encap_mtu: 9000, encap_ip: 198.18.0.11, encap_ipsec: true}
  # The recorder first creates the network "grown" with these subnets, so its health checks keep their source addresses.
  earlier_subnets: {ipv4_address: 10.18.0.1/25, ipv6_address: "fd42:19::1/120", ipv6_dhcp: false}
  document:
    uplinks:
      - {name: br2, type: bridge, managed: true, ipv4_address: 10.19.0.1/24, ipv4_ovn_ranges: [10.19.0.100-10.19.0.199],
         ipv4_nat: true, host_metadata: true, host_routing: true}
    networks:
      - &shop {name: shop, network: UPLINK, chassis: [host1, host2, host3], chassis_last: [host1], allow_direct_routing: true,
               ipv4_address: 10.15.0.1/24, ipv4_nat: true, ipv6_address: none}
      - {<<: *shared, name: stock, network: UPLINK, ipv4_address: 10.16.0.1/24}
      - {<<: *shared, name: dotted, network: UPLINK, ipv4_address: 10.17.0.1/24}
      - {name: backend, ipv4_address: 10.23.0.1/24, ipv6_address: none}
      - {<<: *red, name: grown, flavor: incus, ipv4_address: 10.18.0.1/24, ipv6_address: "fd42:19::1/64", ipv6_dhcp_stateful: true,
         security_acls: []}
    network_acls:
      - {name: stock, ingress: [{action: allow, protocol: tcp, destination_port: "5432", source: 10.15.0.11}]}
    network_peers:
      - {network: shop, target_network: stock}
      - {network: stock, target_network: dotted}
    network_nics:
      - {network: shop, instance: web, ipv4_address: 10.15.0.11, other_nics: isolated, dns_names: [front]}
      - {network: backend, instance: web, name: eth1, ipv4_address: 10.23.0.11, other_nics: external}
      - {network: stock, instance: db, ipv4_address: 10.16.0.11, security_acls: [stock], dns_names: [pg]}
      - {network: dotted, instance: db1.db, ipv4_address: 10.17.0.11}
      - {network: grown, instance: k1, ipv4_address: 10.18.0.11, ipv6_address: "fd42:19::11"}
    network_forwards:
      - {network: shop, listen_address: 10.15.0.200, target_address: 10.15.0.11, dns_names: [www]}
    network_load_balancers:
      - {network: grown, listen_address: 10.18.0.100, dns_names: [app], healthcheck: true,
         backends: [{name: k1, target_address: 10.18.0.11}], ports: [{protocol: tcp, listen_port: "80", target_backend: [k1]}]}
      - {network: grown, listen_address: "fd42:19::80", dns_names: [app], healthcheck: true,
         backends: [{name: k1, target_address: "fd42:19::11"}], ports: [{protocol: tcp, listen_port: "80", target_backend: [k1]}]}
  changes:
    - - networks
      - networks: [{<<: *shop, chassis_last: [host3], allow_direct_routing: false}]
        network_nics: [{network: shop, instance: web, ipv4_address: 10.15.0.11, other_nics: none, dns_names: [back]}]
        network_forwards: [{network: shop, listen_address: 10.15.0.200, state: absent}]
  # Added to the first managed bridge: to its resource, which now requires this option, and to its task on the host.
  bridge_options: {ipv4_nat: true}
  uplink_options: {bgp_peer_addresses: [198.18.0.1]}
  host_tasks:
    - - uplink
      - name: br2
        parent: br2
        datapath_type: netdev
        managed_bridge: {ipv4_address: 10.19.0.1/24, ipv4_ovn_ranges: [10.19.0.100-10.19.0.199], ipv4_nat: true,
                         dns_nameservers: [198.18.0.1], host_metadata: true, host_routing: true}
  # The options of the interconnect module by site, after each site has got two more chassis.
  peering_options:
    east: {gateways: [east1, east2], witnesses: [east3], central_chassis: east1}
    west: {gateways: [west1, west2], cold_standby: true}
  run_id: 7@controller-12345678

# Since 3.0.0: the site's gateways and addresses, pool ranges, @internet, log meters, explicit DHCPv6 and environments.
# tests/tools/record_services.py adds a gateway that is held after its uplink has recovered.
format_12:
  # The options with which the site playbook stores its defaults.
  site:
    site_gateways:
      - {uplink: EDGE, chassis: [host1, host3], attached: [host1, host3], last: [host3], witnesses: {host4: []}}
    site_addresses:
      hosts: {host1: [198.18.0.11, 198.18.7.101]}
      tunnels: {host1: [198.18.0.11]}
      prefixes: {host1: [203.0.113.64/27]}
      complete: [host1]
    reserved_ranges: {guests: [10.24.0.0/28]}
  document:
    uplinks:
      - {name: EDGE, ipv4_gateway: 198.18.7.1/24, ipv4_ovn_ranges: [198.18.7.100-198.18.7.199], ipv4_routes: [198.51.100.0/24]}
    networks:
      - &guests {name: guests, network: EDGE, chassis: [host1, host3], ipv4_address: 10.24.0.1/24, ipv4_nat: true,
                 ipv4_nat_address: 198.51.100.1, ipv6_address: "fd42:24::1/64", ipv6_nat: false, ipv6_dhcp: true, security_acls: [guests],
                 security_acls_default_ingress_logged: true, security_acls_default_log_rate_limit: 20}
    network_acls:
      - {name: guests, log_rate_limit: 10, egress: [{action: allow, destination: "@internet", state: logged}]}
    network_nics:
      - {network: guests, instance: visitor}
      # The target of a new forward must now belong to a NIC.
      - {network: shared1, instance: target, ipv4_address: 10.10.0.2}
  changes:
    - - networks
      - networks: [{<<: *guests, ipv6_dhcp: false, security_acls_default_log_rate_limit: 30}]
  environment:
    origin: environment/pr1
    networks:
      - {name: pr1, network: EDGE, ipv4_address: 10.25.0.1/24, ipv4_nat: true, ipv6_address: none}
      - {name: pr1-db, ipv4_address: 10.26.0.1/24, ipv6_address: none}
    network_nics:
      - {network: pr1, instance: preview, requested_chassis: host1}
      - {network: pr1-db, instance: preview-db, ipv4_address: 10.26.0.11, requested_chassis: host1}
    network_forwards:
      - {network: pr1-db, listen_address: 0.0.0.0, dns_names: [pg], target_address: 10.26.0.11}
  host_tasks:
    - [nic, {iface_id: recorded-preview, owner: environment/pr1, netns: recorded-preview, persistent: true, wait: false}]
    - - nic
      - iface_id: recorded-job
        owner: environment/pr1
        hwaddr: "00:16:3e:00:25:03"
        container: {runtime: docker, name: job, network: pr1}
        guest_config: {addresses: [10.25.0.3/24]}
        wait: false
  # The recorder detaches this NIC while a process runs in its namespace, which then waits for the next NIC.
  detached_nic: {iface_id: recorded-busy, owner: environment/pr2, netns: recorded-busy, persistent: true, wait: false}

# Only 7779d40 accepted all of these.
questionable:
  uplinks:
    - {name: "dc:1", ipv6_gateway: "fd42:18:4::1/64"}
    - {name: narrow, ipv4_gateway: 198.18.3.1/24, ipv4_ovn_ranges: [198.18.3.255-198.18.3.255, 198.18.3.10-198.18.3.20]}
  networks:
    - {name: wide, ipv6_address: "fd42:48::1/48"}
    - {name: small, bridge_mtu: 1200}
    - {name: local, ipv6_address: "fe80::1/64"}
    - {name: dc, network: "dc:1", ipv4_address: none}
    - {name: tight, network: narrow, ipv6_address: none}
