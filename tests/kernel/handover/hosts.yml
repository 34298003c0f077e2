# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A RAFT cluster with TLS for tests/test_handover.py. host3 has the instances, and only the last test reboots it.
ovn_central:
  hosts:
    host1: {ansible_host: 198.18.255.11, ansible_user: deploy, ovn_encap_ip: 198.18.0.11, ovn_central_address: 198.18.0.11}
    host2: {ansible_host: 198.18.255.12, ansible_user: deploy, ovn_encap_ip: 198.18.0.12, ovn_central_address: 198.18.0.12}
    host3: {ansible_host: 198.18.255.13, ansible_user: deploy, ovn_encap_ip: 198.18.0.13, ovn_central_address: 198.18.0.13}
ovn_chassis:
  children:
    ovn_central:
two_gateways:
  hosts:
    host1:
    host2:
shop_hosts:
  hosts:
    host1:
    host3:
  vars:
    backends: ["shop-{{ inventory_hostname }}"]
all:
  vars:
    ansible_become: true
    ovn_gateways_group: two_gateways
    ranking: [host1, host2]
    ovn_uplinks:
      - name: UPLINK
        parent: eth2
        ipv4_gateway: 198.18.1.1/24
        ipv4_ovn_ranges: [198.18.1.100-198.18.1.199]
        ipv4_routes: [198.18.1.48/29, 198.18.2.0/24]
        ipv6_gateway: fd42:18:1::1/64
        ipv6_ovn_ranges: ["fd42:18:1::100-fd42:18:1::1ff"]
        ipv6_routes: ["fd42:18:1::50/125"]
    ovn_networks: "{{ networks + more_networks | default([]) }}"
    networks:
      - name: net1
        network: UPLINK
        chassis_order: "{{ ranking }}"
        ipv4_address: 10.10.1.1/24
        ipv6_address: fd42:10:1::1/64
        ipv4_nat: true
        ipv6_nat: true
      - {name: net2, network: UPLINK, chassis_order: [host2, host1], ipv4_address: 10.10.2.1/24, ipv4_nat: true, ipv6_address: none}
    ovn_instances: "{{ instances + more_instances | default([]) }}"
    instances:
      - {name: c1, host: host3, nics: [{network: net1, netns: c1, configure_netns: true}]}
      - {name: c2, host: host3, nics: [{network: net1, netns: c2, configure_netns: true}]}
      - {name: c3, host: host3, nics: [{network: net2, netns: c3, configure_netns: true}]}
    ovn_network_forwards: "{{ forwards + more_forwards | default([]) }}"
    forwards:
      - {network: net1, listen_address: 198.18.1.51, target_instance: c1}
      - {network: net1, listen_address: "fd42:18:1::51", target_instance: c1}
    ovn_network_load_balancers: "{{ load_balancers + more_load_balancers | default([]) }}"
    load_balancers:
      - network: net1
        listen_address: 198.18.1.52
        pools: &pools [{name: app, target_port: 7000, instances: [c1, c2]}]
        ports: &ports [{protocol: tcp, listen_port: "7000", target_pool: app}]
      - {network: net1, listen_address: "fd42:18:1::52", pools: *pools, ports: *ports}
