# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

# Calls of the public filters. Their recorded results depend on this input, so add to it, but change nothing.
#
# data/filter_inputs.json defines more variables. The modules of version 0.2.0 returned applied, info, compared, membership, traced,
# pki and requested, for a site on which db has since moved to host3 and web2 to the network back. The others there are synthetic.
---
variables:
  hosts: [host1, host2, host3]
  addresses: {host1: 198.18.0.11, host2: 198.18.0.12, host3: 198.18.0.13}
  uplinks: &uplinks
    - {name: UPLINK, parent: eth1, vlan: 100, ipv4_gateway: 198.18.1.1/24, ipv4_ovn_ranges: [198.18.1.100-198.18.1.199]}
    - {name: natbr0, type: bridge, managed: true, ipv4_address: 10.99.0.1/24, ipv4_nat: true}
    - {name: retired, parent: eth3, state: absent}
  networks: &networks
    - {name: front, network: UPLINK, ipv4_address: 10.1.0.1/24, ipv6_address: "fd42:1::1/64", ipv4_nat: true}
    - {name: back, base_name: lxd-net7, ipv4_address: 10.2.0.1/24, ipv6_address: none}
    - {name: guests, renamed_from: visitors, network: natbr0, chassis: [host1, node-2]}
  instances: &instances
    - {name: web1, host: host1, nics: [{network: front, netns: web1, ipv4_address: 10.1.0.11, configure_netns: true}]}
    - {name: web2, host: host2, nics: [{network: back, netns: web2}]}
    - {name: db, host: host3, nics: [{network: back, type: tap, host_name: tap-db, multi_queue: true}]}
    - {name: vm, host: host1, migrate_to: host2, nics: [{network: front, type: tap, host_name: tap-vm}]}
    - {name: old, host: host1, state: absent, nics: [{network: back, netns: web1}]}
  lists: {ovn_uplinks: *uplinks, ovn_networks: *networks, ovn_instances: *instances}
  invalid_lists:
    ovn_networks: [{name: front, network: UPLNK}]
    ovn_instances: [{name: web1, host: host9, nics: [{network: front}]}]
    tls: {ovn_northbound_connection: "tcp:198.18.0.11:6641"}
  zones:
    - {name: lab.example, peers: [{name: ns1, address: 198.18.1.53}, {name: ns2}, {name: ns3, key: example}]}
    - {name: other.example}
  southbound:
    remotes: ["ptcp:6642:0.0.0.0", "punix:/run/ovn/ovnsb_db.sock"]
    connections: [{target: "ptcp:16642", owner: "", role: ""}]
  hostvars:
    host1:
      ansible_host: 198.18.0.11
      ovn_networks: *networks
      ansible_facts:
        os_family: Debian
        default_ipv4: {address: 198.18.0.11}
        interfaces: [lo, eth0]
        eth0: {mtu: 9000, ipv4: {address: 198.18.0.11}}
        ovn_installed_packages: {ovn-host: []}
      __uplink_wired: &attached
        changed: true
        results: [{item: {name: UPLINK}, type: bridge, parent: br0}, {item: {name: natbr0}, skipped: true}]
      __network_kept: {files: [{path: /var/lib/undo/20260101T100000Z.json}]}
      __instance_nic_compared: {others: [overlay-front-instance-gone-eth0], left_out: [], down: [overlay-front-instance-web1-eth0]}
    host2:
      ansible_host: host2.example
      ovn_system_id: node-2
      ovn_uplink_parents: {UPLINK: none}
      ovn_instances: "web1,web2"
      ansible_facts:
        os_family: Gentoo
        default_ipv4: {address: 198.18.0.12}
        interfaces: [br-phy]
        br_phy: {mtu: 1500, ipv4: {address: 198.18.0.12}}
        ovn_installed_packages: {ovn-central: []}
      __uplink_wired: {failed: true, results: [{item: {name: natbr0}, msg: dnsmasq is not installed}]}
      __network_kept: {files: [{path: /var/lib/undo/20260102T100000Z.json}]}
      __instance_nic_attached: {others: [lxd-net7-instance-db-eth0]}
      __diagnostics_host_seen: {msg: Connection timed out}
    host3:
      ovn_system_id: 103
      ovn_central_address: fd42:18::13
      ovn_encap_ip: ["fd42:18::13"]
      ovn_manage_services: false
      ansible_facts: {os_family: Debian, interfaces: [bond0], bond0: {mtu: 9000, ipv6: [{address: "fd42:18::13"}]}}
      __uplink_wired: *attached

derived:
  ids: hostvars | overlay.ovn.system_ids(hosts)
  identities: hostvars | overlay.ovn.chassis_identities(hosts, hosts)
  nics: (instances | overlay.ovn.host_nics(networks, ids, remembered=info)).nics
  places: info | overlay.ovn.nic_places(networks)

# The changes of earlier tasks, which run_plan summarizes.
journal:
  - {host: host1, actions: [restart ovn-northd, write /etc/default/ovn-central]}
  - {host: host2, counts: {add: 1}, names: {add: [bridge br-int]}}
  - {host: "", counts: {add: 1, destroy: 1}, names: {add: [network guests], destroy: [network lab]}, rows: {add: 12, destroy: 9}}

calls:
  - zones | overlay.ovn.anonymous_peers
  - addresses.host1 | overlay.ovn.central_arguments([addresses.host2, addresses.host3], '/etc/ovn/pki/central/current', true)
  - addresses.host1 | overlay.ovn.central_arguments(others=[], certificates='', tls=false)
  - hostvars | overlay.ovn.central_databases(hosts, true)
  - hostvars | overlay.ovn.central_databases(hosts=['host2'], tls=false)
  - "['--db-nb-port=7000', 'verbose', '--db-sb-create-insecure-remote=yes'] | overlay.ovn.central_faults(addresses.host1, tls=true)"
  - "['--db-nb-create-insecure-remote=no'] | overlay.ovn.central_listeners"
  - hostvars | overlay.ovn.change_keeper(hosts, 'last')
  - hostvars | overlay.ovn.change_keeper(hosts, asked='20260101T100000Z')
  - identities | overlay.ovn.chassis_faults(true)
  - (identities + [identities[0] | combine(dict(host='clone'))]) | overlay.ovn.chassis_faults(southbound=false)
  - hostvars | overlay.ovn.chassis_identities(hosts, running=['host1'])
  - membership.chassis | overlay.ovn.chassis_left(identities, ['host1'])
  - cluster.standalone | overlay.ovn.cluster_plan(addresses, hosts)
  - cluster.healthy | overlay.ovn.cluster_plan(addresses, hosts, true, 30000, rbac=false)
  - cluster.healthy | overlay.ovn.cluster_plan(addresses, hosts, tls=false, keep_transport=true)
  - cluster.stopped | overlay.ovn.cluster_rebuild
  - cluster.healthy | overlay.ovn.cluster_rebuild(backups, 'last')
  - cluster.healthy | overlay.ovn.cluster_removal(addresses, ['host1'])
  - cluster.healthy | overlay.ovn.cluster_removal(addresses, asked=hosts)
  - hostvars | overlay.ovn.distribution_faults(hosts, ['host3'], ['Debian', 'RedHat'])
  - info | overlay.ovn.drift(compared, hostvars, ids)
  - traced | overlay.ovn.explain(hostvars, ids, hosts)
  - "hostvars | overlay.ovn.extra_lists('host1', 'ovn_networks: [{name: lab}]')"
  - hostvars | overlay.ovn.extra_lists('host1', dict(ovn_networks=networks, ovn_uplinks=uplinks), only='ovn_networks')
  - hostvars | overlay.ovn.extra_lists('host1', dict(ovn_networks='lab'))
  - uplinks | overlay.ovn.free_uplinks(info.document, networks[1:])
  - membership | overlay.ovn.gateway_members
  - instances | overlay.ovn.host_nics(networks, ids, remembered=info)
  - instances | overlay.ovn.host_nics(networks, ids, 'absent', ['db'], info, false)
  - hostvars | overlay.ovn.host_values(hosts, 'ansible_facts', 'default_ipv4')
  - nics | selectattr('host', 'eq', 'host3') | list | overlay.ovn.hosts_of_nics(places, identities)
  - info | overlay.ovn.instance_addresses('web1')
  - info | overlay.ovn.instance_addresses('web1', name='eth7')
  - info.document | overlay.ovn.instances_on(['node-2'])
  - lists | overlay.ovn.inventory_faults(hosts, ['host1'], identities, true)
  - invalid_lists | overlay.ovn.inventory_faults(hosts, ['host4'], identities, true)
  - lists | overlay.ovn.inventory_graph(hosts, ['host1']) | regex_findall('>([^<]+)</text>')
  - lists | overlay.ovn.inventory_graph(hosts, ['host1'], 'mermaid')
  - lists | overlay.ovn.inventory_graph(chassis=hosts, gateways=['host1'], form='mermaid', view='physical')
  - "'/srv/ansible/playbooks' | overlay.ovn.is_imported"
  - southbound | overlay.ovn.listeners_lost(['pssl:6642:198.18.0.11'])
  - southbound | overlay.ovn.listeners_lost(['ptcp:6642:198.18.0.11'], addresses=[addresses.host1])
  - "['web1, web2,', [102, ' db '], 7, none] | map('overlay.ovn.names') | list"
  - networks | overlay.ovn.network_entries(dict(UPLINK=['host1', '103']), dict(encap_mtu=1500), rejected=['node-2'])
  - info | overlay.ovn.nic_places(networks)
  - nics | overlay.ovn.nic_ports(places, hosts, hosts, false)
  - nics | overlay.ovn.nic_ports(places, hosts=[], running=['host1'], all_go=true)
  - nics | overlay.ovn.nics_that_moved(hostvars, hosts, places)
  - nics | overlay.ovn.nics_that_moved(hostvars, ['host1'], places)
  - nics | overlay.ovn.nics_to_attach(applied.network_nics, true)
  - hostvars | overlay.ovn.northbound_hosts(hosts)
  - hostvars | overlay.ovn.northbound_hosts(hosts, lost=['host2'], configured='host3')
  - pki | overlay.ovn.pki_plan(hosts, '', [])
  - pki[1:] | overlay.ovn.pki_plan(hosts, keeper='', missed=['host3'], force=true)
  - requested | overlay.ovn.pki_requests
  - "'web1' | overlay.ovn.port_name('front')"
  - "'db' | overlay.ovn.port_name('back', 'eth1', networks)"
  - 102 | overlay.ovn.port_name('guests', networks=networks)
  - hostvars | overlay.ovn.run_plan(hosts)
  - hostvars | overlay.ovn.run_plan(['host2'], networks_unchanged=true)
  - info | overlay.ovn.status(hostvars, ['host1'], hosts)
  - dict(msg='Connection refused') | overlay.ovn.status(hostvars, ['host1'], hosts, clients=['awx'], backup_max_age=24)
  - info | overlay.ovn.status_pings(instances, ['198.18.1.1'])
  - gathered | overlay.ovn.support(['host1', 'host2'], info, ids.values() | list)
  - hostvars | overlay.ovn.system_ids(hosts + ['removed'])
  - hostvars | overlay.ovn.texts_for_lists('host2')
  - hostvars | overlay.ovn.tunnel_underlay(hosts)
  - hostvars | overlay.ovn.unwired_gateways(hosts, uplinks, networks, membership.gateways)
  - hostvars.host1['__uplink_wired'] | overlay.ovn.uplink_lessons(applied)
  - uplinks | overlay.ovn.uplink_wishes(dict(UPLINK=dict(parent='bond0', mtu=9000)), false)
  - uplinks | overlay.ovn.uplink_wishes(parents=dict(UPLINK='none'), all_go=true)
  - hostvars | overlay.ovn.wired_gateways(hosts)
  - zones | overlay.ovn.without_key('peers')
