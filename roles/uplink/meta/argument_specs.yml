# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Wire a gateway to its uplinks
    description:
      - On gateways maps each uplink to an Open vSwitch bridge of the host, or to one that it makes, with the uplink's interface in it or
        a pair of links to a Linux bridge. Does nothing on other hosts.
      - Run in the same playbook before the role P(overlay.ovn.network#role), which lets the hosts that were wired join the networks'
        gateways.
    author:
      - overlay.ovn contributors
    options:
      ovn_central_group:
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
      ovn_uplinks:
        description:
          - The uplinks that networks reach the outside through. The keys are LXD's, with underscores.
        type: raw
        default: []
        options:
          name:
            description:
              - The name of the uplink. It is also the physical network name in the bridge mappings of each chassis.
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
              - Whether the hosts register the uplink's VLAN through GVRP. This is a host setting and does not change the network's OVN
                configuration.
            type: bool
          ipv4_address:
            description:
              - For an uplink with C(type=bridge), the IPv4 address of the bridge in CIDR notation, or V(none). Networks use this address as
                their gateway.
            type: str
          ipv4_gateway:
            description:
              - For an uplink with C(type=physical), the IPv4 address of the upstream gateway in CIDR notation, such as V(198.18.1.1/24). If
                omitted, networks have no IPv4 connectivity through the uplink.
            type: str
          ipv4_gateway_hwaddr:
            description:
              - The static MAC address of the uplink's IPv4 gateway. OVN routers use it instead of resolving the gateway through ARP.
            type: str
          ipv4_ovn_ranges:
            description:
              - The IPv4 ranges, as V(FIRST-LAST), from which each network's router gets its address on the uplink. Required if the uplink
                has an IPv4 gateway.
              - The ranges may include the gateway, network and broadcast addresses, which are never allocated.
            type: list
            elements: str
          ipv4_dhcp_ranges:
            description:
              - The IPv4 ranges, as V(FIRST-LAST), that an existing DHCP server on the uplink assigns. OVN routers must not use these
                addresses.
            type: list
            elements: str
          ipv4_routes:
            description:
              - The IPv4 prefixes that the physical network routes to the uplink, such as V(203.0.113.0/24).
              - External listen addresses of forwards and load balancers must be within these prefixes. If the list is not empty, the
                subnets of networks without NAT must also be within them.
            type: list
            elements: str
          ipv4_routes_anycast:
            description:
              - Whether several networks may use the same external IPv4 addresses on the uplink (anycast). Requires
                C(ovn_ingress_mode=routed).
            type: bool
          ipv6_address:
            description:
              - For an uplink with C(type=bridge), the IPv6 address of the bridge in CIDR notation, or V(none). Networks use this address as
                their gateway.
            type: str
          ipv6_gateway:
            description:
              - For an uplink with C(type=physical), the IPv6 address of the upstream gateway in CIDR notation, such as V(fd42:18:1::1/64).
                If omitted, networks have no IPv6 connectivity through the uplink.
            type: str
          ipv6_gateway_hwaddr:
            description:
              - The static MAC address of the uplink's IPv6 gateway. OVN routers use it instead of resolving the gateway through neighbor
                discovery.
            type: str
          ipv6_ovn_ranges:
            description:
              - The IPv6 ranges, as V(FIRST-LAST), from which each network's router gets its address on the uplink. If omitted, a router's
                address is derived from its MAC address.
              - Routers need these ranges if the uplink's IPv6 prefix is longer than /64.
            type: list
            elements: str
          ipv6_dhcp_ranges:
            description:
              - The IPv6 ranges, as V(FIRST-LAST), that an existing DHCP server on the uplink assigns. OVN routers must not use these
                addresses.
            type: list
            elements: str
          ipv6_routes:
            description:
              - The IPv6 prefixes that the physical network routes to the uplink, such as V(2001:db8:77::/64).
              - External listen addresses of forwards and load balancers must be within these prefixes. If the list is not empty, the
                subnets of networks without NAT must also be within them.
            type: list
            elements: str
          ipv6_routes_anycast:
            description:
              - Whether several networks may use the same external IPv6 addresses on the uplink (anycast). Requires
                C(ovn_ingress_mode=routed).
            type: bool
          dns_nameservers:
            description:
              - The DNS servers that networks on this uplink advertise to their instances. The default is the uplink's gateway addresses.
            type: list
            elements: str
          ovn_ingress_mode:
            description:
              - How inbound traffic from the uplink reaches addresses behind OVN routers.
              - With V(l2proxy), the routers answer ARP and neighbor discovery requests for these addresses. With V(routed), the upstream
                gateway must have routes to them.
            type: str
            choices: [l2proxy, routed]
            default: l2proxy
          user:
            description:
              - Custom metadata, like the C(user.*) keys of LXD. It is stored in the northbound database and has no effect on traffic.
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
      ovn_uplink_parents:
        description:
          - Variable of a gateway. What an uplink is there, by its name, where it differs from what C(ovn_uplinks) says of all hosts.
          - A value is the interface or bridge, or a dictionary with any of C(parent), C(type) (as in P(overlay.ovn.uplink#module); it is
            looked up by default), C(vlan), C(gvrp), C(mtu) and C(bridge). C(vlan) and C(mtu) of V(null) mean none here.
          - V(none) where the host is not wired to the uplink. One that was leaves the gateways of the networks on it, then gets its card
            back. That is refused where it is their last gateway, unless C(ovn_evacuate_force=true). What else reached the uplink there,
            such as a switch made with M(overlay.ovn.topology), loses it.
        type: dict
        default: {}
      ovn_bridge_datapath_type:
        description:
          - Datapath of the bridges, V(system) in the kernel or V(netdev) in userspace. Empty leaves what is.
        type: str
        choices:
          - ''
          - system
          - netdev
        default: ''
      ovn_ovs_connection:
        description:
          - Variable of a host. Where its Open_vSwitch database listens.
        type: list
        elements: str
        default: ["unix:/var/run/openvswitch/db.sock"]
      ovn_state:
        description:
          - V(absent) takes away what the role makes.
          - Set it in a playbook for one run, as playbooks/teardown.yml does, not in the inventory.
        type: str
        choices:
          - present
          - absent
        default: present
  warm_neighbours:
    short_description: Let routers learn the way outside
    description:
      - Where an uplink was wired or a network made in the same playbook, the gateways ping the networks' addresses on the uplink once,
        as LXD does. Whether anybody answers does not matter.
      - playbooks/site.yml runs this after the role P(overlay.ovn.network#role).
    author:
      - overlay.ovn contributors
    options:
      ovn_chassis_group: *chassis_group
      ovn_gateways_group: *gateways_group
  learn:
    short_description: Alias of the warm_neighbours entry point
    description:
      - Former name of C(warm_neighbours), kept for existing playbooks.
    author:
      - overlay.ovn contributors
    options:
      ovn_chassis_group: *chassis_group
      ovn_gateways_group: *gateways_group
