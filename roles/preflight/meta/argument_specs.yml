# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Validate the OVN inventory
    description:
      - Validates the uplinks, networks, instances and gateway hosts in the inventory, and the references between them. No changes are made.
    author:
      - overlay.ovn contributors
    options:
      ovn_chassis_group:
        description:
          - Name of the inventory group whose hosts run ovn-controller.
        type: str
        default: ovn_chassis
      ovn_gateways_group:
        description:
          - Name of the inventory group whose chassis are attached to the uplinks and act as gateways.
          - If the group is missing or empty, all chassis are gateways.
        type: str
        default: ovn_gateways
      ovn_uplinks:
        description:
          - List of uplinks, which connect OVN networks to external networks. The keys are LXD's network options with underscores instead of
            dots.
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
              - Type of the uplink, as in LXD. With V(physical), the default gateway is an external router. With V(bridge), the default
                gateway is the address of a bridge on the hosts.
              - Each host detects whether C(parent) is an interface or a bridge, so this can differ between hosts. See
                P(overlay.ovn.uplink#module).
            type: str
            choices: [physical, bridge]
            default: physical
          parent:
            description:
              - Interface or bridge that connects the gateway hosts to the uplink. A physical, bond or VLAN interface must not have an IP
                address. A Linux or Open vSwitch bridge keeps its addresses and ports.
              - With C(type=bridge), the parent defaults to the uplink name. Use C(ovn_uplink_parents) to override the parent on a host.
              - V(none) attaches no host to the uplink. A network with C(flavor=incus) then has no gateways.
            type: str
          mtu:
            description:
              - MTU of the uplink interface on the gateway hosts, V(576) to V(65535) bytes. The MTU of the OVN networks is not affected.
              - An Open vSwitch parent bridge keeps its own MTU. With a Linux parent bridge, the MTU is never set below that of the bridge.
            type: int
          vlan:
            description:
              - VLAN ID of the uplink on the parent interface, V(1) to V(4094). The VLAN is configured on the gateway hosts, not in the OVN
                networks.
              - On a physical parent, a VLAN interface is used, and created if necessary. A Linux parent bridge must have VLAN filtering
                enabled.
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
              - Whether the uplink should exist. V(absent) detaches the gateway hosts from the uplink, and is rejected while a network uses
                the uplink.
            type: str
            choices: [present, absent]
            default: present
          description:
            description:
              - Free-form description of the uplink. It is stored with the configuration and does not affect traffic.
            type: str
      ovn_networks:
        description:
          - List of OVN networks. The keys are LXD's network options with underscores instead of dots. See P(overlay.ovn.network#module).
        type: raw
        default: []
        options:
          name:
            description:
              - The name of the network.
            type: str
            required: true
          base_name:
            description:
              - The prefix of the names of the network's OVN objects. The default is V(overlay-) followed by the network name.
              - To take over a network that LXD or Incus created, use its prefix, such as V(lxd-net5) or V(incus-net5).
            type: str
          renamed_from:
            description:
              - The previous name of the network. If a network with that name exists and none is called C(name), the network is renamed.
              - Renaming keeps the names and UUIDs of the OVN objects, so traffic is not interrupted. References from NICs, forwards, load
                balancers, peerings and ACL rules are updated.
              - After the rename, keep this option or set C(base_name) to the returned base name, so that the OVN objects keep their
                original names. Omit this option when you create the network from scratch.
            type: str
          flavor:
            description:
              - Whether the network follows the behavior of LXD or of Incus where the two differ.
              - V(incus) reserves the last address of the IPv4 subnet, enables multicast snooping, also sends the DNS search list through
                DHCPv4, and marks DHCPv6 as stateful or stateless. It also advertises the router as DNS server for an address family in
                which the uplink has no DNS server.
            type: str
            choices: [lxd, incus]
            default: lxd
          network:
            description:
              - The name of the uplink that connects the network to the physical network. The uplink must be listed in C(ovn_uplinks) or
                already be stored in the northbound database.
              - V(none) creates an isolated network. An isolated network without subnets consists of a logical switch only.
              - Unlike in LXD, the uplink is never selected automatically, so adding a second uplink does not affect existing networks.
            type: str
            default: none
          chassis_order:
            description:
              - System IDs of the network's gateway chassis in failover order. The first chassis that is up carries the external traffic.
                Unlisted gateways come last, in a stable order derived from their names.
            type: list
            elements: str
          bridge_hwaddr:
            description:
              - The MAC address of the network's router. By default it is derived from C(base_name).
            type: str
          bridge_mtu:
            description:
              - The MTU of the instances' interfaces, from V(68) to V(16384) bytes. The default is C(encap_mtu) minus the Geneve overhead,
                up to V(1500).
              - IPv6 needs an MTU of at least V(1280). A lower value on a network with IPv6 router advertisements causes a warning.
            type: int
          encap_mtu:
            description:
              - The MTU of the underlay interfaces that carry the tunnels between chassis, in bytes. If the hosts differ, use the smallest
                value.
              - The Geneve overhead is 58 bytes over IPv4 and 78 bytes over IPv6.
              - If omitted, the previously set underlay MTU is kept, or V(1500) is used if none was set.
            type: int
          encap_ip:
            description:
              - The IP address of any tunnel endpoint. Only its address family is used, to calculate the Geneve overhead. By default IPv4 is
                assumed.
            type: str
          bridge_external_interfaces:
            description:
              - Host interfaces to bridge into the network. Each interface gets its own logical switch port.
              - On the host, add the interface to the integration bridge with P(overlay.ovn.ovs_port#module), and set C(iface-id) in
                C(interface_external_ids) to C(BASE-external-CHASSIS-NAME), where BASE is the network's base name.
            type: list
            elements: dict
            options:
              chassis:
                description:
                  - The system ID of the chassis that has the interface.
                type: str
                required: true
              name:
                description:
                  - The name of the host interface, up to 15 characters.
                type: str
                required: true
              parent:
                description:
                  - The parent interface, if the external interface is a VLAN interface. The value is only stored, so you must create the
                    VLAN interface on the host yourself.
                type: str
              vlan:
                description:
                  - The VLAN ID of the external interface on C(parent). The value is only stored, so you must create the VLAN interface on
                    the host yourself.
                type: int
          bridge_multicast_snooping:
            description:
              - Whether to enable multicast (IGMP and MLD) snooping on the network's switch. The default is V(true) with C(flavor=incus),
                and OVN's default otherwise.
            type: bool
          bridge_multicast_relay:
            description:
              - Whether the network's router forwards multicast traffic. The default is V(false) with C(flavor=incus), and OVN's default
                otherwise.
            type: bool
          dns_domain:
            description:
              - The DNS domain of the instances in the network. The default is V(ovn).
            type: str
          dns_search:
            description:
              - The DNS search domains to advertise to instances. The default is C(dns_domain).
            type: list
            elements: str
          dns_nameservers:
            description:
              - The DNS servers to advertise to instances. The default is the uplink's DNS servers, or the router's address if the network
                has no uplink.
            type: list
            elements: str
          dns_mode:
            description:
              - Whether OVN answers DNS queries for instance names (V(managed)) or not (V(none)). In both modes, instances are published in
                the network's DNS zones.
            type: str
            choices: [managed, none]
            default: managed
          dns_zone_forward:
            description:
              - The forward DNS zones in which to publish the instance names. The zone names are stored for
                P(overlay.ovn.network_zone#module), which writes the zone files.
            type: list
            elements: str
          dns_zone_reverse_ipv4:
            description:
              - The reverse DNS zone in which to publish the IPv4 addresses of the instances. The name must end in V(in-addr.arpa).
            type: str
          dns_zone_reverse_ipv6:
            description:
              - The reverse DNS zone in which to publish the IPv6 addresses of the instances. The name must end in V(ip6.arpa).
            type: str
          ipv4_address:
            description:
              - The router's IPv4 address and the network's subnet in CIDR notation, such as V(10.10.1.1/24). V(none) disables IPv4.
              - The default, V(auto), keeps the subnet of an existing network. A new network gets an unused subnet derived from
                C(base_name).
            type: str
          ipv4_dhcp:
            description:
              - Whether OVN provides IPv4 addresses to instances through DHCP.
            type: bool
            default: true
          ipv4_dhcp_expiry:
            description:
              - The DHCP lease time, such as V(90m) or V(1h30m). A number without a unit means seconds. The default is V(1h).
            type: str
          ipv4_dhcp_gateway:
            description:
              - The default gateway that DHCP advertises to instances, or V(none) for no gateway. The default is the router's address.
            type: str
          ipv4_dhcp_ranges:
            description:
              - The IPv4 ranges, as V(FIRST-LAST), from which NICs get automatic addresses. The default is the whole subnet.
            type: list
            elements: str
          ipv4_dhcp_routes:
            description:
              - Static routes that DHCP advertises to instances, each as a prefix and its next hop, such as V(10.20.0.0/16,10.10.1.9).
              - Many DHCP clients ignore the default gateway when they receive static routes, so include a default route such as
                V(0.0.0.0/0,10.10.1.1).
            type: list
            elements: str
          ipv4_l3only:
            description:
              - Whether IPv4 traffic between instances goes through the router (layer 3 only mode). DHCP then advertises a /32 netmask.
              - OVN sends the subnet's netmask before the /32 netmask. DHCP clients that use the first one, such as dhcpcd and udhcpc, still
                communicate directly.
            type: bool
            default: false
          ipv4_nat:
            description:
              - Whether to apply source NAT (SNAT) to outbound IPv4 traffic, using the router's address on the uplink. The default is
                V(true) for a network with an uplink and C(ipv4_address=auto), and V(false) otherwise.
            type: bool
          ipv4_nat_address:
            description:
              - The IPv4 address to use for source NAT instead of the router's address on the uplink. Requires an uplink with
                C(ovn_ingress_mode=routed).
            type: str
          ipv6_address:
            description:
              - The router's IPv6 address and the network's subnet in CIDR notation, such as V(fd42:10:1::1/64). V(none) disables IPv6.
              - The default, V(auto), keeps the subnet of an existing network. A new network gets an unused subnet derived from
                C(base_name).
              - NICs get automatic IPv6 addresses only in a /64 subnet. With any other prefix length, a NIC needs a static IPv6 address.
            type: str
          ipv6_dhcp:
            description:
              - Whether OVN answers DHCPv6 requests from instances. Router advertisements are controlled separately by C(ipv6_ra).
              - Stateless address autoconfiguration (SLAAC) works only in a /64 subnet. For a longer prefix, set this option to V(false).
                For a shorter prefix, set it to V(false) or use C(ipv6_dhcp_stateful=true).
            type: bool
            default: true
          ipv6_dhcp_stateful:
            description:
              - Whether instances get their IPv6 addresses through stateful DHCPv6 instead of stateless address autoconfiguration (SLAAC).
            type: bool
            default: false
          ipv6_l3only:
            description:
              - Whether IPv6 traffic between instances goes through the router (layer 3 only mode). Requires C(ipv6_dhcp_stateful=true) if
                C(ipv6_dhcp) is enabled.
            type: bool
            default: false
          ipv6_nat:
            description:
              - Whether to apply source NAT (SNAT) to outbound IPv6 traffic, using the router's address on the uplink. The default is
                V(true) for a network with an uplink and C(ipv6_address=auto), and V(false) otherwise.
            type: bool
          ipv6_nat_address:
            description:
              - The IPv6 address to use for source NAT instead of the router's address on the uplink. Requires an uplink with
                C(ovn_ingress_mode=routed).
            type: str
          ipv6_ra:
            description:
              - Whether the network's router sends IPv6 router advertisements.
            type: bool
            default: true
          l2proxy:
            description:
              - How the router implements proxy ARP and proxy neighbor discovery on an uplink with C(ovn_ingress_mode=l2proxy).
              - V(dnat_and_snat) creates one NAT rule per address, which maps the address to itself. This is the default with C(flavor=lxd).
              - V(arp_proxy) lists all addresses in one port option. This is the default with C(flavor=incus).
              - Prefer V(dnat_and_snat) if the network has several gateway chassis. With V(arp_proxy), standby gateways also answer, so a
                physical switch may send traffic to the wrong chassis until the router next sends a packet.
            type: str
            choices: [dnat_and_snat, arp_proxy]
          security_acls:
            description:
              - The names of the ACLs to apply to all NICs in the network, see P(overlay.ovn.network_acl#module).
            type: list
            elements: str
          security_acls_default_ingress_action:
            description:
              - The action for packets to an instance that match no ACL rule. The default is V(reject). Applies only to NICs that have at
                least one ACL.
            type: str
            choices: [allow, reject, drop]
          security_acls_default_ingress_logged:
            description:
              - Whether to log packets to an instance that match no ACL rule.
            type: bool
          security_acls_default_egress_action:
            description:
              - The action for packets from an instance that match no ACL rule. The default is V(reject). Applies only to NICs that have at
                least one ACL.
            type: str
            choices: [allow, reject, drop]
          security_acls_default_egress_logged:
            description:
              - Whether to log packets from an instance that match no ACL rule.
            type: bool
          tunnels:
            description:
              - Definitions of tunnels that extend the network to external hosts, like the C(tunnel.*) options of Incus.
              - The definitions are only stored and create no OVN objects. You must create the tunnels on the hosts yourself.
            type: list
            elements: dict
            options:
              name:
                description:
                  - The name of the tunnel.
                type: str
                required: true
              protocol:
                description:
                  - The encapsulation protocol of the tunnel.
                type: str
                required: true
                choices: [gre, vxlan]
              local:
                description:
                  - The IP address of the local tunnel endpoint. Required for GRE tunnels.
                type: str
              remote:
                description:
                  - The IP addresses of the remote tunnel endpoints. Required for GRE tunnels.
                type: list
                elements: str
              port:
                description:
                  - The UDP port of a VXLAN tunnel.
                type: int
              id:
                description:
                  - The network identifier (VNI) of a VXLAN tunnel.
                type: int
              group:
                description:
                  - The multicast group address of a VXLAN tunnel, used if C(remote) is not set.
                type: str
              interface:
                description:
                  - The host interface for the tunnel's multicast traffic.
                type: str
              ttl:
                description:
                  - The time to live (TTL) of the tunnel's multicast packets.
                type: int
          user:
            description:
              - Custom metadata, like the C(user.*) keys of LXD. It is stored in the northbound database and has no effect on traffic.
            type: dict
          volatile_bridge_hwaddr:
            description:
              - The MAC address of the network's router if C(bridge_hwaddr) is not set. A router taken over from LXD or Incus keeps its
                existing MAC address.
            type: str
          volatile_network_ipv4_address:
            description:
              - The router's IPv4 address on the uplink. By default the router gets the first free address in the uplink's
                C(ipv4_ovn_ranges) and keeps it.
            type: str
          volatile_network_ipv6_address:
            description:
              - The router's IPv6 address on the uplink. By default the router gets the first free address in the uplink's
                C(ipv6_ovn_ranges) and keeps it.
            type: str
          state:
            description:
              - Whether the network should exist.
            type: str
            choices: [present, absent]
            default: present
          description:
            description:
              - Free-form description of the network. It is stored with the configuration and does not affect traffic.
            type: str
      ovn_instances:
        description:
          - List of instances (containers and virtual machines) and their NICs.
        type: raw
        default: []
        options:
          name:
            description:
              - Name of the instance, which is also its DNS host name.
            type: str
            required: true
          id:
            description:
              - Identifier of the instance in the names of its logical switch ports, such as its LXD UUID. Defaults to the instance name.
            type: str
          host:
            description:
              - Inventory name of the chassis host on which the instance runs.
            type: str
            required: true
          state:
            description:
              - Whether the NICs of the instance should exist. V(absent) deletes all of its NICs.
            type: str
            choices:
              - present
              - absent
            default: present
          nics:
            description:
              - Network interfaces (NICs) of the instance.
            type: list
            elements: dict
            required: true
            options:
              name:
                description:
                  - The name of the NIC inside the instance.
                  - An instance can have one regular NIC per network, plus any number of VLAN NICs nested in it, see C(nested).
                type: str
                default: eth0
              network:
                description:
                  - The name of the network to connect the NIC to, see P(overlay.ovn.network#module).
                type: str
                required: true
              type:
                description:
                  - How the NIC is attached on the host. V(veth) creates a veth pair into the network namespace of a container. V(tap)
                    creates a TAP device for a virtual machine. V(representor) uses the representor of an SR-IOV virtual function. V(link)
                    uses the interface C(host_name), which the container runtime or hypervisor creates whenever the instance starts.
                type: str
                choices: [veth, tap, representor, link]
                default: veth
              host_name:
                description:
                  - Name of the host-side interface of the NIC, at most 15 characters. By default, the name is derived from the logical port
                    name.
                type: str
              netns:
                description:
                  - Network namespace or container in which to create the NIC. See the C(netns) option of P(overlay.ovn.nic#module) for the
                    accepted forms. The namespace must exist unless C(persistent) is true.
                  - Only NICs of type V(veth) that are not nested need a namespace.
                type: str
              persistent:
                description:
                  - Whether to create the network namespace C(netns), and to recreate it with the NIC at every boot. Containers that join
                    the namespace (C(/run/netns/NAME)) keep the NIC across restarts.
                type: bool
                default: false
              multi_queue:
                description:
                  - Whether to create the TAP device of a virtual machine with multiqueue support.
                type: bool
                default: false
              tap_user:
                description:
                  - Name or UID of the user who may open the TAP device, in addition to root.
                type: str
              tap_group:
                description:
                  - Name or GID of the group whose members may open the TAP device.
                type: str
              parent:
                description:
                  - Physical interface that provides the SR-IOV virtual function of a NIC with C(type=representor).
                type: str
              vf:
                description:
                  - Index of the SR-IOV virtual function of a NIC with C(type=representor).
                type: int
              enabled:
                description:
                  - Whether the NIC is active. Set this to V(false) for a stopped instance.
                  - A disabled NIC keeps its port and IP addresses. Its DNS record, routes and port group memberships are removed until it
                    is enabled again.
                  - In a network with C(flavor=incus), a disabled NIC with C(requested_chassis) keeps its DNS record, port group memberships
                    and bandwidth limits, as in Incus.
                type: bool
                default: true
              hwaddr:
                description:
                  - The MAC address of the NIC. By default it is derived from the network, instance and NIC names.
                type: str
              ipv4_address:
                description:
                  - A static IPv4 address for the NIC, within the network's subnet. The network must have C(ipv4_dhcp) enabled or use
                    C(flavor=incus).
                  - V(none) gives the NIC no IPv4 address in OVN. In a dual-stack network, C(ipv6_address) must then be an address or
                    V(none).
                  - If omitted, the NIC gets the lowest free address in the network's C(ipv4_dhcp_ranges) or subnet. Allocation skips the
                    first host address, the broadcast address, and addresses used by the router, other ports, forwards, load balancers and
                    health checks.
                  - If no IPv4 address is free, the task fails without changing anything.
                type: str
              ipv6_address:
                description:
                  - A static IPv6 address for the NIC, or V(none) for no IPv6 address in OVN. In a dual-stack network, both require
                    C(ipv4_address) to be an address or V(none).
                  - For a static IPv6 address, the network must have C(ipv6_dhcp_stateful) enabled or use C(flavor=incus).
                  - If this option is omitted, the NIC gets the EUI-64 IPv6 address derived from its MAC address.
                  - IPv6 addresses are assigned automatically only in a /64 subnet. In other subnets, options such as C(ipv6_routes) require
                    a static address.
                type: str
              ipv4_address_external:
                description:
                  - The IPv4 source NAT address for the NIC's outbound connections, instead of the network's NAT address.
                  - The address must be the listen address of a forward or load balancer in the same network, which does not need to have
                    targets.
                type: str
              ipv6_address_external:
                description:
                  - The IPv6 source NAT address for the NIC's outbound connections, instead of the network's NAT address.
                  - The address must be the listen address of a forward or load balancer in the same network, which does not need to have
                    targets.
                type: str
              ipv4_routes:
                description:
                  - IPv4 prefixes to route to the NIC from its own network and from peer networks.
                type: list
                elements: str
              ipv6_routes:
                description:
                  - IPv6 prefixes to route to the NIC from its own network and from peer networks.
                type: list
                elements: str
              ipv4_routes_external:
                description:
                  - IPv4 prefixes to route to the NIC and to make reachable from the uplink.
                  - The prefixes must be within the uplink's C(ipv4_routes) and outside its C(ipv4_ovn_ranges). No other resource may use
                    them unless the uplink has anycast routes.
                  - With C(ovn_ingress_mode=l2proxy), the router answers ARP requests for each address, and a prefix is limited to 64
                    addresses (C(/26)).
                type: list
                elements: str
              ipv6_routes_external:
                description:
                  - IPv6 prefixes to route to the NIC and to make reachable from the uplink.
                  - The prefixes must be within the uplink's C(ipv6_routes) and outside its C(ipv6_ovn_ranges). No other resource may use
                    them unless the uplink has anycast routes.
                  - With C(ovn_ingress_mode=l2proxy), the router answers neighbor discovery requests for each address, and a prefix is
                    limited to 64 addresses (C(/122)).
                type: list
                elements: str
              dns_domain:
                description:
                  - The domain of the instance's DNS record. The default is the network's C(dns_domain).
                type: str
              limits_ingress:
                description:
                  - The bandwidth limit for traffic to the instance, such as V(10Mbit). The value is rounded down to whole kbit/s.
                  - The units are C(bit), C(kbit), C(Mbit), C(Gbit) and so on. Binary units such as C(Kibit) and C(Mibit) are multiples of
                    1024.
                type: str
              limits_egress:
                description:
                  - The bandwidth limit for traffic from the instance, such as V(10Mbit). The units are the same as for C(limits_ingress).
                type: str
              limits_max:
                description:
                  - The bandwidth limit for each direction of the NIC's traffic, such as V(100Mbit). Cannot be combined with
                    C(limits_ingress) or C(limits_egress).
                type: str
              limits_priority:
                description:
                  - The priority of the NIC's bandwidth limits among the QoS rules of the logical switch, from V(0) to V(32767). The default
                    is V(100).
                type: int
              nested:
                description:
                  - The name of a parent NIC that carries this NIC's traffic, tagged with the VLAN ID C(vlan). The parent must belong to the
                    same instance and network.
                type: str
              vlan:
                description:
                  - VLAN ID, V(1) to V(4095), that identifies the traffic of a nested NIC on its parent NIC.
                type: int
              security_acls:
                description:
                  - The names of the ACLs to apply to the NIC, in addition to the ACLs of its network. See
                    P(overlay.ovn.network_acl#module).
                type: list
                elements: str
              security_acls_default_ingress_action:
                description:
                  - The action for packets to the instance that match no ACL rule. The default is the network's setting. A NIC without any
                    ACL allows all traffic.
                type: str
                choices: [allow, reject, drop]
              security_acls_default_ingress_logged:
                description:
                  - Whether to log packets to the instance that match no ACL rule. The default is the network's setting.
                type: bool
              security_acls_default_egress_action:
                description:
                  - The action for packets from the instance that match no ACL rule. The default is the network's setting. A NIC without any
                    ACL allows all traffic.
                type: str
                choices: [allow, reject, drop]
              security_acls_default_egress_logged:
                description:
                  - Whether to log packets from the instance that match no ACL rule. The default is the network's setting.
                type: bool
              security_promiscuous:
                description:
                  - Whether the NIC also receives packets for unknown destination MAC addresses.
                type: bool
                default: false
              user:
                description:
                  - Custom metadata, like the C(user.*) keys of LXD. It is stored in the northbound database and has no effect on traffic.
                type: dict
              state:
                description:
                  - Whether the NIC should exist.
                type: str
                choices: [present, absent]
                default: present
