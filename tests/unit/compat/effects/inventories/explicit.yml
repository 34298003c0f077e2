# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Every feature but IPsec, with explicit options. Do not edit the section of a published release.
0.3.0:
  all:
    children:
      ovn_central: {hosts: {h0: {}}}
      ovn_chassis:
        hosts:
          h0: {ansible_host: 198.18.0.1, ovn_encap_ip: 198.18.4.1, ovn_central_address: 198.18.0.1, ovn_bgp_router_id: 198.18.0.1}
          h1:
            ansible_host: 198.18.0.11
            ovn_encap_ip: 198.18.4.2
            ovn_system_id: second
            ovn_uplink_parents: {UPLINK: eth7}
            ovn_bgp_source_addresses: [198.18.0.11]
            ovn_chassis_settings:
              remote_probe_interval: 30000
              openflow_probe_interval: 30
              monitor_all: true
              match_northd_version: false
              bridge_remote: unix:/run/openvswitch/br-ovn.mgmt
              bridge_remote_probe_interval: 20000
              encap_ip_default: 198.18.4.2
              encap_csum: false
              encap_tos: inherit
              encap_df_default: false
              set_local_ip: true
              enable_flow_based_tunnels: false
              transport_zones: []
              is_interconn: false
              bridge_mappings: {other: br-a}
              chassis_mac_mappings: {other: "00:16:3e:00:00:09"}
              cms_options: {availability-zones: a}
              enable_lflow_cache: true
              limit_lflow_cache: 1000
              memlimit_lflow_cache_kb: 2000
              trim_limit_lflow_cache: 500
              trim_wmark_perc_lflow_cache: 40
              trim_timeout_ms: 20000
              ofctrl_wait_before_clear: 1000
              garp_max_timeout_sec: 20
              arp_nd_max_timeout_sec: 30
              ct_zone_range: 100-9000
              dynamic_routing_port_mapping: {port: eth8}
              cleanup_on_exit: false
              evpn_vxlan_ports: [4790]
              evpn_local_ip: [198.18.4.2]
              hw_offload: false
              vlan_limit: 2
              external_ids: {rack: a}
              other_config: {max-idle: "20000"}
              replace: false
      edge: {hosts: {h0: {}, h1: {}}}
      first: {hosts: {h0: {}}}
      incus: {hosts: {h1: {}}}
      ovn_dns: {hosts: {h0: {}}}
    vars:
      ovn_state: present
      ovn_central_group: ovn_central
      ovn_chassis_group: ovn_chassis
      ovn_clients_group: ovn_clients
      ovn_dns_group: ovn_dns
      ovn_gateways_group: edge
      ovn_serial: 2
      ovn_gather_network_facts: true
      ovn_module_launcher: false
      ovn_deployment_force: false
      ovn_distribution: Debian
      ovn_manage_packages: true
      ovn_manage_services: true
      ovn_pypi_libraries: false
      ovn_service_user: ovn
      ovn_tls: true
      ovn_rbac: true
      ovn_verify_host: false
      ovn_pki_folder: /srv/ca
      ovn_pki_host: h0
      ovn_pki_names: [ovn.example]
      ovn_central_admitted: [198.18.8.0/24]
      ovn_central_backup_dir: /srv/backups
      ovn_central_backup_keep: 3
      ovn_central_backup_schedule: hourly
      ovn_central_election_timer: 2000
      ovn_central_firewall: false
      ovn_central_force: false
      ovn_central_inactivity_probe: 30000
      ovn_central_options: [--ovn-northd-n-threads=2]
      ovn_central_options_file: /etc/default/ovn-own
      ovn_central_options_variable: OWN_OPTS
      ovn_central_packages: [ovn-central, python3-ovsdbapp, ovn-doc]
      ovn_central_units: true
      ovn_chassis_force: false
      ovn_chassis_packages: [openvswitch-switch, ovn-host, python3-ovsdbapp, python3-pyroute2, tcpdump]
      ovn_bridge_datapath_type: system
      ovn_controller_service: own-controller
      ovn_encap_type: [geneve]
      ovn_integration_bridge: br-ovn
      ovn_ovs_connection: ["unix:/run/own/db.sock"]
      ovn_ovs_service: own-switch
      ovn_ovs_bridges:
        - {name: br-a, datapath_type: system, fail_mode: standalone, mcast_snooping_enable: true, stp_enable: false, rstp_enable: true,
           protocols: [OpenFlow13], other_config: {mac-aging-time: "60"}, external_ids: {rack: a}, state: present}
        - {name: br-b, unset: [fail_mode]}
      ovn_ovs_bonds:
        - {name: bond0, bridge: br-a, interfaces: [eth5, eth6], interface_type: system, interface_options: {eth5: {n_rxq: "2"}},
           bond_mode: balance-tcp, lacp: active, bond_updelay: 100, bond_downdelay: 200, tag: 5, trunks: [6, 7],
           vlan_mode: native-untagged, unset: [], other_config: {lacp-time: fast}, external_ids: {rack: a}, state: present}
        - {name: bond1, state: absent}
      ovn_ovs_patches: [{name: a-b, bridge: br-a, peer: b-a, peer_bridge: br-b, state: present}]
      ovn_ovs_managers:
        - {target: "punix:/run/own/manager.sock", connection_mode: out-of-band, inactivity_probe: 10000, max_backoff: 2000,
           other_config: {dscp: "8"}, external_ids: {rack: a}, state: present}
      ovn_northbound_host: h0
      ovn_northd_backoff_interval: 10
      ovn_northd_probe_interval: 30000
      ovn_wait: sb
      ovn_wait_timeout: 90
      ovn_max_gateways: 2
      ovn_gateway_tunnel_test: false
      ovn_networks_force: false
      ovn_origin: production
      ovn_prune: true
      ovn_prune_allow_empty: true
      ovn_prune_ignore: ["test-*"]
      ovn_prune_max_deletes: 5
      ovn_undo_history: true
      ovn_undo_dir: "{{ inventory_dir }}/undo"
      ovn_undo_keep: 10
      ovn_docker_firewall: true
      ovn_bgp_asn: 65000
      ovn_bgp_packages: [frr, frr-doc]
      ovn_dns_addresses: [198.18.0.1]
      ovn_dns_configuration_dir: /etc/nsd/own.d
      ovn_dns_packages: [nsd, ldnsutils]
      ovn_dns_zones:
        - name: lab.example
          dns_nameservers: [ns.example]
          dns_contact: admin@lab.example
          network_nat: false
          records: [{name: www, entries: [{type: A, value: 198.18.2.10}]}]
          peers: [{name: second, address: 198.18.8.53}, {name: third, key: ZXhhbXBsZS1leGFtcGxlLWV4YW1wbGU=}]
        - {name: 1.10.in-addr.arpa, dns_nameservers: [ns.example]}
        - {name: 2.4.d.f.ip6.arpa, dns_nameservers: [ns.example]}
      ovn_interconnect_site: east
      ovn_interconnect_group: first
      ovn_interconnect_gateways_group: first
      ovn_interconnect_address: 198.18.0.1
      ovn_interconnect_trusted_sites: {west: "-----BEGIN CERTIFICATE-----west-----END CERTIFICATE-----"}
      ovn_interconnect_force: false
      ovn_interconnect_peers: [{network: red, target_site: west, target_network: far, target_subnets: [10.99.0.0/24], state: present}]
      ovn_lxd_group: incus
      ovn_lxd_force: true
      ovn_lxd_restart: false
      ovn_lxd_socket: /run/own/incus.socket
      ovn_metrics: true
      ovn_metrics_dir: /srv/metrics
      ovn_metrics_interval: 120
      ovn_uplinks:
        - {name: plain, parent: eth9, description: Text, user: {owner: ops}, state: present, ipv6_gateway: "fd42:18:9::1/64"}
        - name: UPLINK
          type: physical
          parent: eth1
          mtu: 1500
          vlan: 10
          gvrp: true
          ipv4_gateway: 198.18.1.1/24
          ipv4_gateway_hwaddr: "00:16:3e:00:00:01"
          ipv4_ovn_ranges: [198.18.1.100-198.18.1.199]
          ipv4_routes: [198.18.2.0/24, 10.2.0.0/24]
          ipv4_routes_anycast: true
          ipv6_gateway: fd42:18:1::1/64
          ipv6_gateway_hwaddr: "00:16:3e:00:00:01"
          ipv6_ovn_ranges: ["fd42:18:1::100-fd42:18:1::199"]
          ipv6_routes: ["fd42:18:2::/48", "fd42:2::/64"]
          ipv6_routes_anycast: true
          dns_nameservers: [198.18.1.53]
          ovn_ingress_mode: routed
          bgp_peers: [{name: tor, address: 198.18.0.254, asn: 65001, password: example-password, holdtime: 30}]
        - {name: SHARED, parent: br-b, shared_switch: true, vlan_tagged: [20], ipv4_gateway: 198.18.5.1/24,
           ipv4_ovn_ranges: [198.18.5.100-198.18.5.199], ipv4_routes: [198.18.6.0/24]}
        - name: br0
          type: bridge
          managed: true
          bridge_driver: native
          bridge_hwaddr: "00:16:3e:00:00:02"
          bridge_mtu: 1480
          dns_domain: bridge.example
          dns_mode: dynamic
          dns_search: [example]
          raw_dnsmasq: log-queries
          ipv4_address: 10.173.0.1/24
          ipv4_dhcp: true
          ipv4_dhcp_expiry: 2h
          ipv4_dhcp_gateway: 10.173.0.2
          ipv4_dhcp_ranges: [10.173.0.10-10.173.0.50]
          ipv4_nat: true
          ipv4_nat_address: 198.18.0.1
          ipv4_ovn_ranges: [10.173.0.100-10.173.0.199]
          ipv4_routing: true
          ipv6_address: fd42:173::1/64
          ipv6_dhcp: true
          ipv6_dhcp_expiry: 3h
          ipv6_dhcp_ranges: ["fd42:173::10-fd42:173::50"]
          ipv6_dhcp_stateful: true
          ipv6_nat: true
          ipv6_nat_address: fd42:18::1
          ipv6_ovn_ranges: ["fd42:173::100-fd42:173::199"]
          ipv6_routing: true
      ovn_networks:
        - name: red
          <<: &actions
            security_acls: [web]
            security_acls_default_ingress_action: drop
            security_acls_default_ingress_logged: true
            security_acls_default_egress_action: reject
            security_acls_default_egress_logged: true
          security_acls_default_log_rate_limit: 20
          base_name: lxd-net7
          description: Text
          user: {owner: ops}
          state: present
          flavor: lxd
          network: UPLINK
          chassis_order: [h1, h0]
          bridge_hwaddr: "00:16:3e:00:01:01"
          bridge_mtu: 1340
          dns_domain: red.example
          dns_mode: managed
          dns_nameservers: [198.18.8.53]
          dns_search: [example]
          dns_zone_forward: [lab.example]
          dns_zone_reverse_ipv4: 1.10.in-addr.arpa
          dns_zone_reverse_ipv6: 2.4.d.f.ip6.arpa
          ipv4_address: 10.1.0.1/24
          ipv4_dhcp: true
          ipv4_dhcp_expiry: 2h
          ipv4_dhcp_gateway: 10.1.0.254
          ipv4_dhcp_ranges: [10.1.0.100-10.1.0.150]
          ipv4_dhcp_routes: [10.50.0.0/24, 10.1.0.253]
          ipv4_nat: true
          ipv4_nat_address: 198.18.2.1
          ipv6_address: fd42:1::1/64
          ipv6_dhcp: true
          ipv6_dhcp_stateful: true
          ipv6_nat: true
          ipv6_nat_address: fd42:18:2::1
          ipv6_ra: true
          port_security: true
          volatile_network_ipv4_address: 198.18.1.150
          volatile_network_ipv6_address: fd42:18:1::150
        - {name: routed, renamed_from: former, network: UPLINK, encap_mtu: 9000, encap_ip: 198.18.4.1, encap_ipsec: true,
           ipv4_address: 10.2.0.1/24, ipv4_nat: false, ipv4_l3only: true, ipv6_address: "fd42:2::1/64", ipv6_nat: false, ipv6_l3only: true,
           ipv6_dhcp_stateful: true, volatile_bridge_hwaddr: "00:16:3e:00:02:01"}
        - {name: green, flavor: incus, network: UPLINK, ipv4_address: 10.4.0.1/24, ipv4_nat: true, ipv6_address: "fd42:4::1/64",
           ipv6_nat: true, bridge_multicast_snooping: true, bridge_multicast_relay: true, security_acls: [mail]}
        - {name: shared, network: SHARED, l2proxy: dnat_and_snat, ipv4_address: 198.18.6.1/29, ipv6_address: none}
        - {name: apps, network: br0, ipv4_address: 10.3.0.1/24, ipv4_nat: true, ipv6_address: none}
        - name: extended
          dns_mode: none
          ipv4_dhcp: false
          ipv6_dhcp: false
          ipv6_ra: false
          bridge_external_interfaces: [{chassis: h1, name: vlan30, parent: eth2, vlan: 30}]
          tunnels:
            - {name: gre, protocol: gre, chassis: h1, local: 198.18.4.2, remote: [198.18.9.1]}
            - {name: vx, protocol: vxlan, chassis: h0, group: 239.0.0.7, interface: eth0, port: 4791, id: 7, ttl: 4}
        - {name: deleted, state: absent}
      ovn_container_pools:
        - {<<: *actions, name: apps, host: h0, network: apps, type: docker, ipv4_range: 10.3.0.64/28, size: 2, runtime_network: backend,
           port_security: false, ipv4_gateway: auto, ipv6_gateway: none, allow_published_ports: true, state: present,
           fixed_addresses: [{name: db, ipv4_address: 10.3.0.20, security_acls: [web]}, {name: cache, ipv4_address: 10.3.0.21}]}
      ovn_instances:
        - name: c1
          id: 11111111-2222-4333-8444-555555555555
          host: h0
          state: present
          nics:
            - <<: *actions
              name: eth0
              network: red
              type: veth
              host_name: veth-c1
              netns: c1
              configure_netns: true
              persistent: true
              connected: true
              enabled: true
              hwaddr: "00:16:3e:00:01:11"
              mtu: 1300
              dns_domain: own.example
              ipv4_address: 10.1.0.11
              ipv4_gateway: auto
              ipv4_routes: [10.20.0.0/24]
              ipv4_routes_external: [198.18.2.64/30]
              ipv6_address: fd42:1::11
              ipv6_gateway: none
              ipv6_routes: ["fd42:20::/64"]
              ipv6_routes_external: ["fd42:18:2:1::/64"]
              limits_ingress: 10Mbit
              limits_egress: 20Mbit
              limits_priority: 50
              port_security: true
              shared_addresses: [10.1.0.200]
              user: {owner: ops}
              state: present
            - {name: eth1, network: red, nested: eth0, vlan: 5}
        - {name: vm, host: h0, migrate_to: h1,
           nics: [{network: routed, type: tap, multi_queue: true, tap_user: qemu, tap_group: kvm, limits_max: 1Gbit}]}
        - {name: vf, host: h1, nics: [{network: extended, type: representor, parent: eth3, vf: 1, security_promiscuous: true}]}
        - {name: mail, host: h1, nics: [{network: green, netns: mail, ipv4_address: 10.4.0.11, ipv6_address: "fd42:4::11",
                                         ipv4_address_external: 198.18.2.30, ipv6_address_external: "fd42:18:2::30"}]}
        - {name: shop, host: h0, nics: [{network: apps, type: docker, compose_project: shop}]}
        - {name: public, host: h1, nics: [{network: shared, netns: public}, {name: eth1, network: red, netns: public, enabled: false}]}
      ovn_network_address_sets:
        - <<: &metadata {description: Text, user: {owner: ops}, state: present, origin: production}
          name: partners
          base_name: incus_set3
          addresses: [198.18.64.0/24, "fd42:64::/64"]
      ovn_network_acls:
        - <<: *metadata
          name: web
          base_name: lxd_acl4
          log_rate_limit: 10
          ingress:
            - {action: allow, state: logged, source: $partners, destination: 10.1.0.0/24, protocol: tcp, source_port: 1024-65535,
               destination_port: "80,443", description: Text}
            - {action: allow, source: "@internal", protocol: icmp4, icmp_type: 8, icmp_code: 0}
            - {action: drop, source: web, state: disabled}
          egress:
            - {action: allow-stateless, state: enabled, source: 10.1.0.0/24, destination: 198.18.8.123, protocol: udp, source_port: 123,
               destination_port: 123, description: Text}
            - {action: reject, destination: "@external", protocol: icmp6, icmp_type: 128, icmp_code: 0}
        - {name: mail, renamed_from: smtp, flavor: incus, ingress: [{action: allow, source: mail}]}
      ovn_network_peers:
        - {<<: *metadata, network: red, target_network: routed}
      ovn_network_forwards:
        - <<: *metadata
          network: red
          listen_address: 0.0.0.0
          volatile_listen_address: 198.18.2.10
          target_instance: c1
          target_device: eth0
          ports:
            - {protocol: udp, listen_port: 53, target_address: 10.1.0.12, target_port: 5353, description: Text}
        - {network: green, listen_address: 198.18.2.30, target_address: 10.4.0.11}
        - {network: green, listen_address: "fd42:18:2::30", target_address: "fd42:4::11"}
        - {network: apps, host: h0, listen_address: 198.18.0.1,
           ports: [{protocol: tcp, listen_port: 80-81, target_instance: shop, target_device: eth0, target_port: 8080}]}
      ovn_network_load_balancers:
        - <<: &checks {healthcheck: true, healthcheck_interval: 7, healthcheck_timeout: 8, healthcheck_success_count: 2,
                       healthcheck_failure_count: 4}
          network: red
          listen_address: 0.0.0.0
          volatile_listen_address: 198.18.2.20
          backends: [{name: b1, target_address: 10.1.0.11, target_port: 8080, description: Text}]
          ports: [{protocol: tcp, listen_port: 80, target_backend: [b1], description: Text}]
        - <<: *metadata
          network: green
          listen_address: 198.18.2.21
          pools: [{<<: *checks, name: p1, protocol: udp, target_port: 53, description: Text, instances: [{name: mail, target_port: 54}]}]
          ports: [{protocol: udp, listen_port: 53, target_pool: p1}]

0.4.0:
  all:
    vars:
      ovn_allow_downgrade: false
      ovn_dns_auto_update: true
      ovn_gateway_detection_time: 1500
      ovn_gateway_witness: false
      ovn_host_firewall: true
      ovn_package_holds: true
      ovn_underlay_firewall: true
      ovn_underlay_firewall_bridges: [virbr0]
      ovn_underlay_firewall_clients: [198.18.8.5]
      ovn_underlay_firewall_hosts: [198.18.9.0/28]
      ovn_uplink_failover: true
      ovn_uplink_failover_hold_time: 10
      ovn_uplinks:
        - {name: HOSTED, parent: eth4, ipv4_gateway: 198.18.10.1/32, ipv4_subnet: 198.18.11.0/28,
           ipv4_ovn_ranges: [198.18.11.2-198.18.11.9], ipv6_gateway: "fe80::1/64", ipv6_subnet: "fd42:18:11::/64"}
      ovn_networks:
        - {name: boot, network: HOSTED, ipv4_address: 10.13.0.1/24, ipv4_nat: true, ipv4_nat_routes: true,
           ipv4_dhcp_options: {bootfile_name: pxelinux.0, ntp_server: 10.13.0.5}, ipv6_address: "fd42:13::1/64", ipv6_nat: true,
           ipv6_nat_routes: true, ipv6_dhcp_options: {bootfile_name: "tftp://boot.example/boot.efi"}}
        - {name: mapped, network: br0, ipv4_address: 10.14.0.1/24, ipv4_nat: true, ipv4_nat_routes: false, ipv6_address: none,
           dns_ipv4_mapped: true}
      ovn_instances:
        - {name: guest, host: [h0, h1], nics: [{network: boot, type: link, host_name: vnet0, hwaddr: "00:16:3e:00:13:01",
                                                ipv4_routes: [10.22.0.0/24], ipv6_routes: ["fd42:22::/64"]}]}
        - {name: vpn, host: h0, nics: [{network: mapped, netns: vpn, ipv4_routes: [198.19.8.0/24]}]}

0.5.0:
  all:
    vars:
      ovn_ovs_bonds:
        - {name: bond2, bridge: br-a, interfaces: [eth10, eth11], mtu_request: 9000}
      ovn_networks:
        - {name: lan, provider: HOSTED, port_security: true}
      ovn_instances:
        - {name: printer, host: h0, nics: [{network: lan, netns: printer, configure_netns: true, ipv4_address: 198.18.11.12}]}

0.6.0:
  all:
    vars:
      ovn_pki_certificate_days: 365

0.7.0:
  all:
    vars:
      ovn_network_load_balancers:
        - {network: apps, host: h0, listen_address: 198.18.0.1, session_affinity: true,
           pools: [{name: shop, target_port: 8081, instances: [{name: shop}]}],
           ports: [{protocol: tcp, listen_port: 82, target_pool: shop}]}

1.1.0:
  all:
    vars:
      ovn_gateway_handover: false
      ovn_upgrade_tasks_always: true

2.0.0:
  all:
    vars:
      ovn_upgrade_take_over: 7@controller-12345678
      ovn_networks:
        - {name: direct, network: br0, ipv4_address: 10.15.0.1/24, ipv4_nat: true, ipv6_address: none, allow_direct_routing: true}
      ovn_instances:
        - {name: multihomed, host: h0, nics: [{network: direct, netns: multihomed, other_nics: external, dns_names: [shop]}]}
      ovn_network_forwards:
        - {network: direct, listen_address: 10.15.0.200, target_instance: multihomed, dns_names: [www]}
      ovn_network_load_balancers:
        - {network: direct, listen_address: 10.15.0.201, dns_names: [pg]}
      ovn_container_pools:
        - {name: named, host: h0, network: direct, ipv4_range: 10.15.0.64/28, size: 1,
           fixed_addresses: [{name: store, ipv4_address: 10.15.0.20, dns_names: [redis]}]}

3.0.0:
  all:
    vars:
      # A promiscuous NIC needs this option, and so does an instance that is a gateway. Health checks need the subnet's last address.
      ovn_networks: [{amends: extended, port_security: false}, {amends: red, ipv4_dhcp_gateway: 10.1.0.253}]
      ovn_instances:
        - {name: gateway, host: h0, nics: [{network: red, netns: gateway, ipv4_address: 10.1.0.253, port_security: false}]}
