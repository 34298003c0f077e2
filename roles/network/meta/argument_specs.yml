# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Manage OVN networks
    description:
      - Makes everything that the networks need in the northbound database, and what belongs to them, down to the ports of the
        instances' NICs. All of it is one transaction, which is done once, on one host.
      - Gateways that the role P(overlay.ovn.uplink#role) wired in the same playbook join the networks of that uplink.
        None leaves here; in site.yml the tasks C(left) follow, for hosts that are in the group of gateways no longer.
    author:
      - overlay.ovn contributors
    options: &main
      ovn_central_group: &central_group
        description:
          - The inventory group of the hosts that run OVN's databases.
        type: str
        default: ovn_central
      ovn_chassis_group: &chassis_group
        description:
          - The inventory group of the hosts that run ovn-controller.
        type: str
        default: ovn_chassis
      ovn_gateways_group: &gateways_group
        description:
          - The inventory group of the chassis that are wired to uplinks.
          - All chassis are gateways when there is no such group, or when it is empty.
        type: str
        default: ovn_gateways
      ovn_central_address: &central_address
        description:
          - Variable of a central host. The address that its databases listen on.
          - Default is C(ansible_host) where that is an IP address, else the host's default IPv4 address.
        type: str
      ovn_northbound_connection: &northbound_connection
        description:
          - Endpoints of the northbound database.
          - Default is port 6641 of each central host's address.
        type: list
        elements: str
      ovn_ca_cert: &ca_cert
        description:
          - For databases that others have set up with TLS, the certificate of the authority to trust. The name of a file on the host that
            northbound tasks run on, in PEM form. With C(ovn_tls) it is there by default, as are the next two.
        type: path
      ovn_certificate: &certificate
        description:
          - The certificate to show them, the name of a file there.
        type: path
      ovn_private_key: &private_key
        description:
          - The key of O(ovn_certificate), the name of a file there.
        type: path
      ovn_verify_host: &verify_host
        description:
          - Whether the databases' certificates must name their hosts. Those of C(ovs-pki) and MicroOVN do not.
        type: bool
        default: true
      ovn_northbound_host: &northbound_host
        description:
          - The host that northbound tasks run on. It needs python3-ovsdbapp, and has to reach the database.
          - Default is the first central host that answers.
        type: str
      ovn_southbound_connection: &southbound_connection
        description:
          - Endpoints of the southbound database.
          - Default is port 6642 of each central host's address.
        type: list
        elements: str
      ovn_networks_force:
        description:
          - Whether a network that goes takes everything along that is in it, also NICs, forwards and peers that the inventory does
            not name; and whether C(ipv4_dhcp_ranges) may take addresses from NICs that use them.
          - Meant for one run, with C(-e).
        type: bool
        default: false
      ovn_prune:
        description:
          - Whether the playbook C(site) deletes resources that it created and that the inventory no longer lists, including the host
            interfaces of NICs and uplinks. With V(false) they stay active and are listed in the summary.
          - Resources from other playbooks, from C(ovn_extra) or of unknown origin are kept, as are NICs on unreachable or evacuated hosts
            and resources that a remaining resource depends on. Nothing is pruned if the run does not cover all chassis hosts.
          - This variable has no effect when your own playbook calls the role.
        type: bool
        default: false
      ovn_prune_max_deletes:
        description:
          - Maximum number of resources that C(ovn_prune) may delete in one run, or a percentage such as V(20%) of the resources that were
            created from the inventory. Above the limit, the run fails and deletes nothing.
        type: raw
        default: 20
      ovn_prune_allow_empty:
        description:
          - Allow C(ovn_prune) to delete all resources when the inventory lists none.
        type: bool
        default: false
      ovn_prune_ignore:
        description:
          - Shell-style patterns of resources that are neither pruned nor listed, such as V(network lab-*) or V(NIC net1 *).
          - A pattern such as V(chassis lxd-*) allows pruning although the databases contain those chassis and the inventory does not.
        type: list
        elements: str
        default: []
      ovn_origin:
        description:
          - Name under which the playbooks record the resources of this inventory. C(ovn_prune) deletes only resources recorded under it.
          - If several inventories or variable files manage one OVN deployment, give each a different name.
        type: str
        default: inventory
      ovn_undo_history:
        description:
          - Whether rollback data for each network change is saved for the playbook C(undo). It is written on the host that runs
            northbound tasks. If that is a central host, the data is copied to the other central hosts.
          - The default is V(true), or V(false) if C(ovn_northbound_host) is set.
        type: bool
      ovn_undo_dir:
        description:
          - Directory that holds the undo history. The default is V(/var/lib/overlay-ovn/backups).
        type: path
      ovn_undo_keep:
        description:
          - Number of changes to keep in the undo history. The default is V(50).
        type: int
      ovn_backup:
        description:
          - Alias of C(ovn_undo_history), which takes precedence. It does not affect database backups.
        type: bool
      ovn_backup_dir:
        description:
          - Alias of C(ovn_undo_dir), which takes precedence. It does not affect database backups.
        type: path
      ovn_backup_keep:
        description:
          - Alias of C(ovn_undo_keep), which takes precedence. It does not affect database backups.
        type: int
        default: 50
      ovn_expectations:
        description:
          - Who shall reach whom, and who shall not. site.yml warns before a change that breaks one, and fails in the end when one is not
            met. playbooks/status.yml checks them too.
        type: raw
        default: []
        options:
          from:
            description:
              - Who begins the connection. The name of an instance, of a network, an ACL or a port group, which stand for all NICs in them,
                of a port, or an IP address. V(outside) is everybody behind the uplinks.
              - Where a name has several meanings, say which one it is, as in V(network web), V(acl web) or V(group web).
              - Of several, each is meant.
            type: list
            elements: str
            required: true
          to:
            description:
              - Who is to be reached, in the same words. The address of a forward or a load balancer is reached when all who serve behind it
                are.
            type: list
            elements: str
            required: true
          protocol:
            description:
              - The protocol. V(tcp) by default where there is a C(expectations[].port), else V(icmp), which is a ping.
            type: str
            choices: [tcp, udp, sctp, icmp]
          port:
            description:
              - The destination port. If the target is a NIC, this is the port on the NIC, after any port mapping of a forward or load
                balancer.
            type: int
          reachable:
            description:
              - Whether they are reached. With V(false), nobody in C(expectations[].from) may reach anybody in C(expectations[].to).
            type: bool
            default: true
          only:
            description:
              - Whether all other instances must not reach them.
            type: bool
            default: false
          direct:
            description:
              - Check forbidden connections only against the target's own addresses.
              - By default, C(expectations[].reachable=false) and C(expectations[].only) also check every forward, load balancer, NAT rule
                and routed prefix that leads to the target.
            type: bool
            default: false
      ovn_plan_graph:
        description:
          - A file on the controller. A check run draws the networks of the inventory into it, and marks what it would add, change and
            destroy. It is a page, or by its ending an image (C(.svg)) or a Mermaid flowchart (C(.mmd)).
        type: path
      ovn_simulate:
        description:
          - Whether a change is first simulated on copies of the databases, to verify C(ovn_expectations) before any host is modified.
          - V(warn), the default, warns if an expectation would fail. V(required) fails the run without changing anything. V(never) skips
            the simulation, so expectations are verified only after the change.
        type: str
        choices: [never, warn, required]
      ovn_rehearse:
        description:
          - Alias of C(ovn_simulate), which takes precedence.
        type: str
        choices: [never, warn, required]
        default: warn
      ovn_networks:
        description:
          - The networks. The keys are LXD's, with underscores; see the module P(overlay.ovn.network#module).
        type: raw
        default: []
        options:
          name:
            description:
              - The network's name.
            type: str
            required: true
          base_name:
            description:
              - What all names in OVN begin with, V(overlay-) and the network's name by default.
              - Naming the base of a network that another system made, such as V(lxd-net5) or V(incus-net5), takes its rows over.
            type: str
          renamed_from:
            description:
              - The name that the network had before. If there is a network of that name and none of C(name), it becomes this one.
              - Its rows keep their names and UUIDs, so nothing is made anew and no packet is lost. What belongs to it or speaks of it
                follows, such as its NICs, forwards, load balancers, peers, and the rules of ACLs that name its peers.
              - Once that is done it changes nothing. Leave it there, or set C(base_name) to what the result says, so that the rows go on to
                be known by the old names. Leave it out where the network is made anew.
            type: str
          flavor:
            description:
              - Whose rows are written where LXD and Incus differ. V(incus) reserves the last address of the IPv4 subnet, turns multicast
                snooping on, sends the search list by DHCPv4 too, says by DHCPv6 whether addresses are handed out, and gives the router as
                name server in a family for which the uplink has none.
            type: str
            choices: [lxd, incus]
            default: lxd
          network:
            description:
              - The uplink, one of C(ovn_uplinks) or one that the database remembers. V(none) makes a network that reaches no other; when it
                has no subnets either, it is a switch alone.
              - LXD picks the uplink itself when there is one only. Here it has to be named; unset is V(none), so that a second uplink
                changes nothing.
            type: str
            default: none
          chassis_order:
            description:
              - Gateways (their system-ids) in the order in which they shall carry the network's traffic. The first of them that is up does.
                Gateways that are not named come after them, in an order that follows from their names.
            type: list
            elements: str
          bridge_hwaddr:
            description:
              - The Ethernet address of the router. It follows from the base name by default.
            type: str
          bridge_mtu:
            description:
              - The MTU of the instances' interfaces, in bytes, V(68) to V(16384).
              - By default what Geneve leaves of C(encap_mtu), and V(1500) at most.
            type: int
          encap_mtu:
            description:
              - The MTU of the interfaces that carry the tunnels between the chassis, in bytes; the smallest, if they differ.
              - Geneve takes 58 bytes of it over IPv4 and 78 over IPv6. What was given last counts when it is left out, and V(1500) if none
                ever was.
            type: int
          encap_ip:
            description:
              - An address of the tunnels, of which only the family matters here. IPv4 by default.
            type: str
          bridge_external_interfaces:
            description:
              - Interfaces of hosts that are joined to the network, each with a port of its own.
              - The host's side is a port of the integration bridge whose C(interface_external_ids) say C(iface-id), the name
                C(BASE-external-CHASSIS-NAME), see P(overlay.ovn.ovs_port#module).
            type: list
            elements: dict
            options:
              chassis:
                description:
                  - The host's chassis (its system-id).
                type: str
                required: true
              name:
                description:
                  - The interface, at most 15 characters.
                type: str
                required: true
              parent:
                description:
                  - The interface that C(name) is a VLAN of. The database remembers it for whoever makes it on the host. It makes no rows.
                type: str
              vlan:
                description:
                  - The VLAN, with C(parent). Remembered like it.
                type: int
          bridge_multicast_snooping:
            description:
              - Whether the switch learns who listens to which multicast group. Left to OVN by default, V(true) with C(flavor=incus).
            type: bool
          bridge_multicast_relay:
            description:
              - Whether the router forwards multicast. Left to OVN by default, V(false) with C(flavor=incus).
            type: bool
          dns_domain:
            description:
              - The domain of the instances' names, V(ovn) by default.
            type: str
          dns_search:
            description:
              - The domains that instances search, C(dns_domain) by default.
            type: list
            elements: str
          dns_nameservers:
            description:
              - Name servers that instances are given. Those of the uplink by default, and the router where there is no uplink.
            type: list
            elements: str
          dns_mode:
            description:
              - Whether OVN answers for the names of the instances.
            type: str
            choices: [managed, none]
            default: managed
          dns_zone_forward:
            description:
              - Zones that the names of the instances are published in. They make no rows; the database remembers them.
            type: list
            elements: str
          dns_zone_reverse_ipv4:
            description:
              - The zone that the IPv4 addresses of the instances are published in, below V(in-addr.arpa).
            type: str
          dns_zone_reverse_ipv6:
            description:
              - The zone that the IPv6 addresses of the instances are published in, below V(ip6.arpa).
            type: str
          ipv4_address:
            description:
              - The router's address in the network, with the prefix length of the subnet, such as V(10.10.1.1/24). V(none) for no IPv4.
              - V(auto), which is the default, keeps the subnet that the network has. A new network gets one that follows from its base name
                and overlaps no other.
            type: str
          ipv4_dhcp:
            description:
              - Whether instances get their addresses by DHCP.
            type: bool
            default: true
          ipv4_dhcp_expiry:
            description:
              - For how long instances get an address, such as V(90m) or V(1h30m). A bare number is seconds. V(1h) by default.
            type: str
          ipv4_dhcp_gateway:
            description:
              - The default gateway that instances are given, or V(none). The router by default.
            type: str
          ipv4_dhcp_ranges:
            description:
              - Addresses to hand out, as V(FIRST-LAST). The whole subnet by default.
            type: list
            elements: str
          ipv4_dhcp_routes:
            description:
              - Routes that instances are given, each a network and its gateway, such as V(10.20.0.0/16,10.10.1.9).
              - Many clients ignore the default gateway when they are given routes. Add it as V(0.0.0.0/0,10.10.1.1).
            type: list
            elements: str
          ipv4_l3only:
            description:
              - Whether instances reach each other through the router only. Their addresses then are alone on their links.
              - OVN sends the mask of the subnet before the one that says so. Clients that take the first, as dhcpcd and udhcpc do, still
                reach each other directly.
            type: bool
            default: false
          ipv4_nat:
            description:
              - Whether the router hides the subnet behind its own address on the uplink. By default only when C(ipv4_address=auto).
            type: bool
          ipv4_nat_address:
            description:
              - The address to hide the subnet behind instead. Needs an uplink whose C(ovn_ingress_mode) is V(routed).
            type: str
          ipv6_address:
            description:
              - The router's address in the network, with the prefix length of the subnet, such as V(fd42:10:1::1/64). V(none) for no IPv6.
              - V(auto), which is the default, keeps the subnet that the network has. A new network gets one that follows from its base name
                and overlaps no other.
              - OVN chooses addresses for NICs in a /64 alone. In a subnet of another length a NIC has the IPv6 address that it is given.
            type: str
          ipv6_dhcp:
            description:
              - Whether instances can ask by DHCPv6. Router advertisements are sent in any case, see C(ipv6_ra).
              - Instances make addresses of their own in a /64 alone. A longer prefix needs V(false) here, a shorter one V(false) or
                C(ipv6_dhcp_stateful=true).
            type: bool
            default: true
          ipv6_dhcp_stateful:
            description:
              - Whether instances get their addresses by DHCPv6 instead of making them from the advertised prefix.
            type: bool
            default: false
          ipv6_l3only:
            description:
              - Whether instances reach each other through the router only. Needs C(ipv6_dhcp_stateful) where C(ipv6_dhcp) is on.
            type: bool
            default: false
          ipv6_nat:
            description:
              - Whether the router hides the subnet behind its own address on the uplink. By default only when C(ipv6_address=auto).
            type: bool
          ipv6_nat_address:
            description:
              - The address to hide the subnet behind instead. Needs an uplink whose C(ovn_ingress_mode) is V(routed).
            type: str
          ipv6_ra:
            description:
              - Whether the router advertises itself and its prefix.
            type: bool
            default: true
          l2proxy:
            description:
              - How the router answers on an uplink whose C(ovn_ingress_mode) is V(l2proxy) for addresses behind it.
              - V(dnat_and_snat), as LXD does it, is one translation of each address to itself. V(arp_proxy), as Incus does it, is one
                option of a port for all of them. The default follows from C(flavor).
              - With V(arp_proxy) all gateways of the network answer, not the one at work alone, so a switch on the wire may take a wrong
                one for the router until the router sends something. V(dnat_and_snat) is the better choice where there are several.
            type: str
            choices: [dnat_and_snat, arp_proxy]
          security_acls:
            description:
              - ACLs that are in force on all NICs of the network, see P(overlay.ovn.network_acl#module).
            type: list
            elements: str
          security_acls_default_ingress_action:
            description:
              - What becomes of a packet to an instance that no ACL names, V(reject) by default. Only where ACLs are in force.
            type: str
            choices: [allow, reject, drop]
          security_acls_default_ingress_logged:
            description:
              - Whether such packets are logged.
            type: bool
          security_acls_default_egress_action:
            description:
              - What becomes of a packet from an instance that no ACL names, V(reject) by default. Only where ACLs are in force.
            type: str
            choices: [allow, reject, drop]
          security_acls_default_egress_logged:
            description:
              - Whether such packets are logged.
            type: bool
          tunnels:
            description:
              - Tunnels to hosts outside that the network is extended to, as Incus describes them. The database remembers them for whoever
                makes them on the hosts. As with Incus they change none of the network's rows.
            type: list
            elements: dict
            options:
              name:
                description:
                  - The tunnel's name.
                type: str
                required: true
              protocol:
                description:
                  - How packets are wrapped.
                type: str
                required: true
                choices: [gre, vxlan]
              local:
                description:
                  - The address of the tunnel's end on our side. Needed with V(gre).
                type: str
              remote:
                description:
                  - The addresses of the other ends. Needed with V(gre).
                type: list
                elements: str
              port:
                description:
                  - The UDP port of V(vxlan).
                type: int
              id:
                description:
                  - The network identifier of V(vxlan).
                type: int
              group:
                description:
                  - The multicast group of V(vxlan), where C(remote) is not given.
                type: str
              interface:
                description:
                  - The interface of the host for the multicast group.
                type: str
              ttl:
                description:
                  - The time to live of packets to the multicast group.
                type: int
          user:
            description:
              - What LXD keeps under C(user.*), for the reader. It makes no rows; the database remembers it.
            type: dict
          volatile_bridge_hwaddr:
            description:
              - The router's Ethernet address where C(bridge_hwaddr) is not given. A router that is taken over keeps the one it has.
            type: str
          volatile_network_ipv4_address:
            description:
              - The router's address on the uplink. By default the first of the uplink's ranges that no router has, and kept from then on.
            type: str
          volatile_network_ipv6_address:
            description:
              - The router's address on the uplink. By default the first of the uplink's ranges that no router has, and kept from then on.
            type: str
          state:
            description:
              - V(absent) removes the network.
            type: str
            choices: [present, absent]
            default: present
          description:
            description:
              - Free-form description of the network. It is stored with the configuration and does not affect traffic.
            type: str
      ovn_network_acls:
        description:
          - ACLs, each with the options of the module P(overlay.ovn.network_acl#module), and C(state).
          - Networks and NICs name them. One with C(state=absent) goes when nothing names it any more.
        type: raw
        default: []
      ovn_network_address_sets:
        description:
          - Address sets, each with the options of the module P(overlay.ovn.network_address_set#module), and C(state).
        type: raw
        default: []
      ovn_network_forwards:
        description:
          - Forwards, each with the options of the module P(overlay.ovn.network_forward#module), and C(state).
        type: raw
        default: []
      ovn_network_load_balancers:
        description:
          - Load balancers, each with the options of the module P(overlay.ovn.network_load_balancer#module), and C(state).
          - Those with C(pools) need the NICs of the instances that they name.
        type: raw
        default: []
      ovn_network_peers:
        description:
          - Pairs of networks, each with the options of the module P(overlay.ovn.network_peer#module), and C(state).
          - One entry makes both sides.
        type: raw
        default: []
      ovn_instances:
        description:
          - The instances, as for the role P(overlay.ovn.instance_nic#role), which attaches them. Here their NICs get their ports.
        type: raw
        default: []
      ovn_uplinks:
        description:
          - The uplinks that networks reach the outside through. The keys are LXD's, with underscores.
        type: raw
        default: []
        options:
          name:
            description:
              - The uplink's name, which is also the name of the physical network in the chassis' bridge mappings.
            type: str
            required: true
          type:
            description:
              - LXD's type, which says how the gateway is given. V(physical) is a gateway somewhere outside, V(bridge) a bridge of the hosts
                whose own address is the gateway.
              - What C(parent) is each host sees for itself, see P(overlay.ovn.uplink#module). It may differ from host to host.
            type: str
            choices: [physical, bridge]
            default: physical
          parent:
            description:
              - The uplink's interface or bridge on the gateways. A network card, a bond or a VLAN interface must not have an address; a
                Linux bridge or an Open vSwitch bridge keeps all that it has.
              - The uplink's name by default with C(type=bridge). C(ovn_uplink_parents) of a host overrides it there.
              - V(none) where no host is wired to it. A network with C(flavor=incus) then has no gateways.
            type: str
          mtu:
            description:
              - The MTU of the uplink's interface on the hosts, in bytes, V(576) to V(65535). It does not change the network's rows.
            type: int
          vlan:
            description:
              - The VLAN of the uplink on the hosts' interface, V(1) to V(4094). It does not change the network's rows.
            type: int
          gvrp:
            description:
              - Whether the hosts announce the VLAN by GVRP. It does not change the network's rows.
            type: bool
          ipv4_address:
            description:
              - Address and prefix length of an uplink of C(type=bridge), which is the gateway, or V(none).
            type: str
          ipv4_gateway:
            description:
              - Address and prefix length of the gateway of an uplink of C(type=physical), such as V(198.18.1.1/24). Without it networks get
                no IPv4 there.
            type: str
          ipv4_gateway_hwaddr:
            description:
              - The gateway's Ethernet address, for routers that shall not ask for it.
            type: str
          ipv4_ovn_ranges:
            description:
              - Addresses that routers may take, as V(FIRST-LAST). Needed with the gateway.
              - The gateway's, the network's and the broadcast address may lie in them, and no router gets these.
            type: list
            elements: str
          ipv4_dhcp_ranges:
            description:
              - Addresses that a DHCP server of the uplink hands out, as V(FIRST-LAST). Routers must not have them.
            type: list
            elements: str
          ipv4_routes:
            description:
              - Prefixes that are routed to the uplink, such as V(203.0.113.0/24).
              - Addresses of forwards and load balancers must lie in them. So must subnets without translation, when there are any.
            type: list
            elements: str
          ipv4_routes_anycast:
            description:
              - Whether several networks may show the same addresses. Needs C(ovn_ingress_mode=routed).
            type: bool
          ipv6_address:
            description:
              - Address and prefix length of an uplink of C(type=bridge), which is the gateway, or V(none).
            type: str
          ipv6_gateway:
            description:
              - Address and prefix length of the gateway of an uplink of C(type=physical), such as V(fd42:18:1::1/64). Without it networks
                get no IPv6 there.
            type: str
          ipv6_gateway_hwaddr:
            description:
              - The gateway's Ethernet address, for routers that shall not ask for it.
            type: str
          ipv6_ovn_ranges:
            description:
              - Addresses that routers may take, as V(FIRST-LAST). Without it a router's address follows from its Ethernet address.
              - Needed with the gateway of a prefix longer than /64.
            type: list
            elements: str
          ipv6_dhcp_ranges:
            description:
              - Addresses that a DHCP server of the uplink hands out, as V(FIRST-LAST). Routers must not have them.
            type: list
            elements: str
          ipv6_routes:
            description:
              - Prefixes that are routed to the uplink, such as V(2001:db8:77::/64).
              - Addresses of forwards and load balancers must lie in them. So must subnets without translation, when there are any.
            type: list
            elements: str
          ipv6_routes_anycast:
            description:
              - Whether several networks may show the same addresses. Needs C(ovn_ingress_mode=routed).
            type: bool
          dns_nameservers:
            description:
              - Name servers that instances are given. The gateways by default.
            type: list
            elements: str
          ovn_ingress_mode:
            description:
              - How the outside reaches addresses behind routers. With V(l2proxy) routers answer for them on the uplink, with V(routed) the
                uplink's gateway has routes to them.
            type: str
            choices: [l2proxy, routed]
            default: l2proxy
          user:
            description:
              - What LXD keeps under C(user.*), for the reader. It makes no rows; the database remembers it.
            type: dict
          state:
            description:
              - V(absent) takes the gateways off the uplink, once no network is on it any more. It is refused while one is.
            type: str
            choices: [present, absent]
            default: present
          description:
            description:
              - Free-form description of the uplink. It is stored with the configuration and does not affect traffic.
            type: str
      ovn_system_id:
        description:
          - Variable of a chassis. Its name in the southbound database, unique in the cluster.
          - Default is the host's name in the inventory.
        type: str
      ovn_wait:
        description:
          - What a change of the northbound database waits for. V(sb) is until ovn-northd has seen it, V(hv) until every chassis has
            done it.
        type: str
        choices:
          - none
          - sb
          - hv
        default: sb
      ovn_wait_timeout:
        description:
          - How many seconds it waits.
        type: int
        default: 60
      ovn_state:
        description:
          - V(absent) takes away what the role makes.
          - Set it in a playbook for one run, as playbooks/teardown.yml does, not in the inventory.
        type: str
        choices:
          - present
          - absent
        default: present
  validate:
    short_description: Validate the network and NIC configuration
    description:
      - Plans the changes of the main entry point and fails if they are invalid. Nothing is written.
      - The playbooks C(site) and C(teardown) run this validation once for all hosts, including the types of the variables.
    author:
      - overlay.ovn contributors
    options: *main
  judge:
    short_description: Validate the network and NIC configuration
    description:
      - Alias of the entry point C(validate).
    author:
      - overlay.ovn contributors
    options: *main
  evacuate:
    short_description: Remove the host from all HA chassis groups
    description:
      - Other gateways take over, and that is waited for. The host itself is not needed, and does not join again before
        C(tasks_from=return_to_service).
      - playbooks/evacuate.yml runs this.
    author:
      - overlay.ovn contributors
    options:
      ovn_central_group: *central_group
      ovn_central_address: *central_address
      ovn_northbound_connection: *northbound_connection
      ovn_ca_cert: *ca_cert
      ovn_certificate: *certificate
      ovn_private_key: *private_key
      ovn_verify_host: *verify_host
      ovn_northbound_host: *northbound_host
      ovn_southbound_connection: *southbound_connection
      ovn_system_id: &system_id
        description:
          - The host's name in the southbound database, its name in the inventory by default.
        type: str
      ovn_evacuate_force: &evacuate_force
        description:
          - Whether networks may lose their last gateway by this.
        type: bool
        default: false
      ovn_evacuate_ha_chassis_groups: &evacuate_ha_chassis_groups
        description:
          - HA chassis groups to leave although this collection did not make them.
        type: list
        elements: str
      ovn_evacuate_router_ports: &evacuate_router_ports
        description:
          - Router ports whose Gateway_Chassis rows of the chassis go although this collection did not make them.
        type: list
        elements: str
      ovn_wait_timeout: &gateway_timeout
        description:
          - Seconds to wait until the gateways are where they should be, V(60) by default.
        type: int
  return_to_service:
    short_description: Add an evacuated host back to its HA chassis groups
    description:
      - It joins what it left when it was evacuated, and the networks of C(ovn_networks) whose uplink the role
        P(overlay.ovn.uplink#role) wired it to in the same playbook. Those whose uplink it has lost meanwhile it does not join.
      - playbooks/return_to_service.yml runs this.
    author:
      - overlay.ovn contributors
    options: &return_to_service
      ovn_central_group: *central_group
      ovn_chassis_group: *chassis_group
      ovn_gateways_group: *gateways_group
      ovn_central_address: *central_address
      ovn_northbound_connection: *northbound_connection
      ovn_ca_cert: *ca_cert
      ovn_certificate: *certificate
      ovn_private_key: *private_key
      ovn_verify_host: *verify_host
      ovn_northbound_host: *northbound_host
      ovn_southbound_connection: *southbound_connection
      ovn_system_id: *system_id
      ovn_networks:
        description:
          - The networks, as the role makes them.
        type: raw
        default: []
      ovn_wait_timeout: *gateway_timeout
  restore:
    short_description: Add an evacuated host back to its HA chassis groups
    description:
      - Alias of the entry point C(return_to_service).
    author:
      - overlay.ovn contributors
    options: *return_to_service
  leave:
    short_description: Permanently remove hosts from all HA chassis groups
    description:
      - The first step of playbooks/decommission.yml.
    author:
      - overlay.ovn contributors
    options:
      ovn_central_group: *central_group
      ovn_central_address: *central_address
      ovn_northbound_connection: *northbound_connection
      ovn_ca_cert: *ca_cert
      ovn_certificate: *certificate
      ovn_private_key: *private_key
      ovn_verify_host: *verify_host
      ovn_northbound_host: *northbound_host
      ovn_southbound_connection: *southbound_connection
      ovn_hosts: &hosts
        description:
          - The hosts, a list or a text with commas or lines, by their names in the inventory, or by their system-ids.
        type: raw
        required: true
      ovn_decommission_confirm: &decommission_confirm
        description:
          - Whether to do it. Otherwise it is only said what would go.
        type: bool
        default: false
      ovn_evacuate_force: *evacuate_force
      ovn_evacuate_ha_chassis_groups: *evacuate_ha_chassis_groups
      ovn_evacuate_router_ports: *evacuate_router_ports
      ovn_wait_timeout: *gateway_timeout
  decommission:
    short_description: Remove hosts from the southbound database
    description:
      - The last step of playbooks/decommission.yml. A chassis that is still a member of a gateway group is refused.
    author:
      - overlay.ovn contributors
    options:
      ovn_central_group: *central_group
      ovn_central_address: *central_address
      ovn_northbound_connection: *northbound_connection
      ovn_ca_cert: *ca_cert
      ovn_certificate: *certificate
      ovn_private_key: *private_key
      ovn_verify_host: *verify_host
      ovn_northbound_host: *northbound_host
      ovn_southbound_connection: *southbound_connection
      ovn_hosts: *hosts
      ovn_decommission_confirm: *decommission_confirm
