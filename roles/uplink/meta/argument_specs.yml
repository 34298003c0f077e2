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
