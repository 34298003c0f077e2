# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The demo's inventory. To try an example of the manual, merge it into the lists below "vars".
all:
  children:
    ovn_central:    # hosts that run the OVN databases
      hosts: {host1: {}, host2: {}, host3: {}}
    ovn_chassis:    # hosts that run instances
      hosts:
        host1: {ansible_host: 198.18.0.11}
        host2: {ansible_host: 198.18.0.12}
        host3: {ansible_host: 198.18.0.13}
    ovn_gateways:   # hosts that connect the networks to the uplink
      hosts: {host1: {}, host2: {}}
  vars:
    # An uplink is an existing physical network. This one leads to the container "outside", but not to the internet.
    ovn_uplinks:
      - name: UPLINK
        parent: eth1
        ipv4_gateway: 198.18.1.1/24
        ipv4_ovn_ranges: [198.18.1.100-198.18.1.199]    # one address for each network's router
        ipv4_routes: [198.18.1.48/29]                   # addresses for forwards and load balancers
        ipv6_gateway: fd42:18:1::1/64
        ipv6_ovn_ranges: [fd42:18:1::100-fd42:18:1::1ff]

    # Each virtual network has a router, DHCP and DNS. Its option "network" names the uplink.
    ovn_networks:
      - {name: net1, network: UPLINK, ipv4_address: 10.10.1.1/24, ipv4_nat: true}
      - {name: net2, network: UPLINK, ipv4_address: 10.10.20.1/24, ipv4_nat: true}
      # - {name: net3, network: UPLINK, ipv4_address: 10.10.30.1/24, ipv4_nat: true}

    # These instances are network namespaces, which the playbook creates.
    ovn_instances:
      - {name: c1, host: host1, nics: [{network: net1, netns: c1, configure_netns: true}]}
      - {name: c2, host: host2, nics: [{network: net1, netns: c2, configure_netns: true}]}
      - {name: c3, host: host3, nics: [{network: net1, netns: c3, configure_netns: true}]}
      - {name: d1, host: host2, nics: [{network: net2, netns: d1, configure_netns: true}]}
      - {name: d2, host: host3, nics: [{network: net2, netns: d2, configure_netns: true}]}

    # The demo's hosts are containers. Real hosts need none of these settings.
    ansible_connection: overlay.ovn.lab
    ansible_pipelining: true
    ansible_python_interpreter: /usr/bin/python3
    lab_pidfile: "{{ inventory_dir }}/{{ ansible_host }}/pid"
    ovn_bridge_datapath_type: netdev
