# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Check the inventory's lists before anything is written
    description:
      - Whether uplinks, networks, instances and gateways fit together. Writes nothing.
    author:
      - overlay.ovn contributors
    options:
      ovn_chassis_group:
        description:
          - The inventory group of the hosts that run ovn-controller.
        type: str
        default: ovn_chassis
      ovn_gateways_group:
        description:
          - The inventory group of the chassis that are wired to uplinks.
          - All chassis are gateways when there is no such group, or when it is empty.
        type: str
        default: ovn_gateways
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
              - The MTU of the uplink's interface on the hosts, in bytes, V(576) to V(65535). It does not change the network's rows. An Open
                vSwitch bridge keeps its own, and at a Linux bridge it never becomes less than the bridge's.
            type: int
          vlan:
            description:
              - The VLAN of the uplink on the hosts' interface, V(1) to V(4094). It does not change the network's rows.
              - Over a card a VLAN interface is used, which is made when there is none. A Linux bridge must filter VLANs.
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
      ovn_instances:
        description:
          - The instances and their NICs.
        type: raw
        default: []
        options:
          name:
            description:
              - Name of the instance, also in DNS.
            type: str
            required: true
          id:
            description:
              - What stands for it in the names of its ports, such as the UUID that LXD gave it. Default is its name.
            type: str
          host:
            description:
              - Inventory name of the chassis that carries the instance.
            type: str
            required: true
          state:
            description:
              - V(absent) removes all its NICs.
            type: str
            choices:
              - present
              - absent
            default: present
          nics:
            description:
              - Its NICs.
            type: list
            elements: dict
            required: true
            options:
              name:
                description:
                  - The NIC's name inside the instance.
                  - An instance has one NIC in a network, and any number of others inside that one, see C(nested).
                type: str
                default: eth0
              network:
                description:
                  - The network's name, as given to P(overlay.ovn.network#module).
                type: str
                required: true
              type:
                description:
                  - What the instance is. V(veth) puts an interface into the network namespace of a container, V(tap) makes a TAP for a
                    virtual machine, V(representor) takes the interface that stands for a virtual function. V(link) takes C(host_name),
                    which the instance's own tool makes whenever it starts.
                type: str
                choices: [veth, tap, representor, link]
                default: veth
              host_name:
                description:
                  - Name of its end on the host, at most 15 characters. Default follows from the name of the port.
                type: str
              netns:
                description:
                  - Network namespace of a container on its host, or the container itself, see the option C(netns) of the module
                    P(overlay.ovn.nic#module). It must exist, unless C(persistent) is true.
                  - A NIC of another type needs none, nor does one that is nested.
                type: str
              persistent:
                description:
                  - Makes the network namespace C(netns), and has the host make it again with its NIC at each start. Containers that join it
                    (C(/run/netns/NAME)) have the NIC however often they are started anew.
                type: bool
                default: false
              multi_queue:
                description:
                  - Whether the TAP of a virtual machine has several queues.
                type: bool
                default: false
              tap_user:
                description:
                  - The user who may open the TAP beside root, by name or number.
                type: str
              tap_group:
                description:
                  - The group whose members may open the TAP, by name or number.
                type: str
              parent:
                description:
                  - With C(type=representor), the card whose virtual function the instance uses.
                type: str
              vf:
                description:
                  - With C(type=representor), the number of the virtual function.
                type: int
              enabled:
                description:
                  - Whether the instance runs. The port of a stopped one stays and keeps its addresses, but nothing leads to it any more.
                    Its name, its routes and its place in groups go until it runs again.
                  - In a network with C(flavor=incus) a stopped NIC that has a C(requested_chassis) keeps its name, its groups and its
                    limits, as with Incus.
                type: bool
                default: true
              hwaddr:
                description:
                  - The NIC's Ethernet address. It follows from the names of network, instance and NIC by default.
                type: str
              ipv4_address:
                description:
                  - A fixed address instead of one that OVN assigns. It must lie in the network's subnet, and the network needs
                    C(ipv4_dhcp); one with C(flavor=incus) does not.
                  - V(none) means that the NIC has no IPv4 address as far as OVN knows. Where the network has IPv6 too, C(ipv6_address) must
                    be an address or V(none) then.
                  - Without either OVN chooses one. It gives away neither the first address for hosts nor the last address of a subnet. A
                    NIC for which none is left is refused.
                  - Where ports of others have taken what seemed to be left, the NIC is written, the task does all the rest and fails then.
                    The NIC gets an address as soon as one is free, and tasks that do not name it go on, with a warning.
                type: str
              ipv6_address:
                description:
                  - A fixed address. The network needs C(ipv6_dhcp_stateful), but for one with C(flavor=incus). Where there is IPv4,
                    C(ipv4_address) must be an address or V(none) too.
                  - V(none) means that the NIC has no IPv6 address as far as OVN knows, and needs the same of C(ipv4_address).
                  - A NIC with a fixed IPv4 address alone has the IPv6 address that it makes for itself out of its Ethernet address.
                  - In a subnet that is no /64 OVN chooses no address, so a NIC has a fixed one or none. What needs one, such as
                    C(ipv6_routes), is refused without it.
                type: str
              ipv4_address_external:
                description:
                  - The address that the NIC's connections to the outside come from, instead of the network's. It must be the listen address
                    of a forward or a load balancer of the network, which needs no targets.
                type: str
              ipv6_address_external:
                description:
                  - The same for IPv6.
                type: str
              ipv4_routes:
                description:
                  - Networks behind the NIC, which the network's router and those of its peers send there.
                type: list
                elements: str
              ipv6_routes:
                description:
                  - The same for IPv6.
                type: list
                elements: str
              ipv4_routes_external:
                description:
                  - Networks behind the NIC that the outside reaches too. They lie in what is routed to the uplink, out of its
                    C(ipv4_ovn_ranges), and nobody else has them unless the uplink's routes are anycast.
                  - With C(ovn_ingress_mode=l2proxy) the router answers for their addresses on the uplink. They are C(/26) at most then.
                type: list
                elements: str
              ipv6_routes_external:
                description:
                  - The same for IPv6, C(/122) at most.
                type: list
                elements: str
              dns_domain:
                description:
                  - The domain of the instance's name, the network's by default.
                type: str
              limits_ingress:
                description:
                  - The bandwidth to the instance, such as V(10Mbit). Units are C(bit), C(kbit), C(Mbit), C(Gbit) and so on, C(Kibit) and
                    C(Mibit) count by 1024. It is rounded down to whole kbit/s.
                type: str
              limits_egress:
                description:
                  - The bandwidth from the instance.
                type: str
              limits_max:
                description:
                  - Both at once.
                type: str
              limits_priority:
                description:
                  - The priority of the limits among rules of the switch, 0 to 32767. The default is 100.
                type: int
              nested:
                description:
                  - The NIC of the same instance, in the same network, inside which this one is the VLAN C(vlan).
                type: str
              vlan:
                description:
                  - VLAN of a nested NIC, 1 to 4095.
                type: int
              security_acls:
                description:
                  - ACLs of this NIC, beside those of its network. See P(overlay.ovn.network_acl#module).
                type: list
                elements: str
              security_acls_default_ingress_action:
                description:
                  - What is done with packets to the instance that no ACL is about. The default is the network's. Without any ACL all is
                    allowed.
                type: str
                choices: [allow, reject, drop]
              security_acls_default_ingress_logged:
                description:
                  - Whether those packets are logged. The default is the network's.
                type: bool
              security_acls_default_egress_action:
                description:
                  - What is done with packets from the instance that no ACL is about. The default is the network's.
                type: str
                choices: [allow, reject, drop]
              security_acls_default_egress_logged:
                description:
                  - Whether those packets are logged. The default is the network's.
                type: bool
              security_promiscuous:
                description:
                  - Whether the NIC also gets packets to Ethernet addresses that are no port's.
                type: bool
                default: false
              user:
                description:
                  - What LXD keeps under C(user.*), for the reader. It makes no rows; the database remembers it.
                type: dict
              state:
                description:
                  - V(absent) removes the NIC.
                type: str
                choices: [present, absent]
                default: present
