# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# No entry main: all roles depend on this one, and each host would be asked for its arguments, which are none, in each play.
argument_specs:
  evacuated:
    short_description: Find the evacuated hosts
    description:
      - Finds the hosts that are evacuated for maintenance and stores their names in the variable C(__common_evacuated). Run this entry
        point with C(run_once).
      - If the playbook also uses the C(preflight) entry point of this role, C(__common_evacuated) is instead a boolean that is true on each
        evacuated host.
    author:
      - overlay.ovn contributors
    options:
      ovn_central_group:
        description:
          - Name of the inventory group whose hosts run the OVN databases and ovn-northd.
        type: str
        default: ovn_central
      ovn_central_address:
        description:
          - IP address on which the OVN databases of a central host listen. Set it per host.
          - Defaults to C(ansible_host) if that is an IP address, otherwise to the host's default IPv4 address.
        type: str
      ovn_northbound_connection:
        description:
          - Endpoints of the OVN northbound database, such as V(ssl:198.18.0.11:6641). Defaults to port 6641 on each central host.
        type: list
        elements: str
      ovn_northbound_host:
        description:
          - Host on which the tasks that access the northbound database run. The host needs C(python3-ovsdbapp) and network access to the
            database.
          - Defaults to the first reachable central host that has the databases.
        type: str
      ovn_southbound_connection:
        description:
          - Endpoints of the OVN southbound database, such as V(ssl:198.18.0.11:6642). Defaults to port 6642 on each central host.
        type: list
        elements: str
      ovn_system_id:
        description:
          - Unique name of the host's chassis in the southbound database. Set it per host. Defaults to the inventory hostname.
        type: str
  select_hosts:
    short_description: Select the hosts listed in ovn_hosts
    description:
      - Adds the hosts listed in C(ovn_hosts) to the in-memory inventory group C(ovn_chosen).
    author:
      - overlay.ovn contributors
    options:
      ovn_hosts: &hosts
        description:
          - Inventory names of the chassis hosts that the playbook acts on, as a list or as a string separated by commas or newlines.
        type: raw
      ovn_chassis_group: &chassis_group
        description:
          - Name of the inventory group whose hosts run ovn-controller.
        type: str
        default: ovn_chassis
  chosen:
    short_description: Alias of the select_hosts entry point
    description:
      - Adds the hosts listed in C(ovn_hosts) to the in-memory inventory group C(ovn_chosen). This is an alias of the C(select_hosts) entry
        point, kept for existing playbooks.
    author:
      - overlay.ovn contributors
    options:
      ovn_hosts: *hosts
      ovn_chassis_group: *chassis_group
  preflight:
    short_description: Alias of the preflight role
    description:
      - Validates the inventory variables by running the P(overlay.ovn.preflight#role) role, whose documentation describes them in full.
        This entry point is kept for existing playbooks.
    author:
      - overlay.ovn contributors
    options:
      ovn_chassis_group:
        description: Name of the inventory group whose hosts run ovn-controller.
        type: str
        default: ovn_chassis
      ovn_gateways_group:
        description: Name of the inventory group whose chassis are attached to the uplinks and act as gateways.
        type: str
        default: ovn_gateways
      ovn_uplinks:
        description: List of uplinks, which connect OVN networks to external networks.
        type: raw
        default: []
        options:
          name:
            description: The name of the uplink.
            type: str
            required: true
          type:
            description: Type of the external network that the uplink connects to.
            type: str
            choices: [physical, bridge]
            default: physical
          parent:
            description: Interface or bridge that connects the gateway hosts to the uplink.
            type: str
          mtu:
            description: MTU of the uplink interface on the gateway hosts, V(576) to V(65535) bytes.
            type: int
          vlan:
            description: VLAN ID of the uplink on the parent interface, V(1) to V(4094).
            type: int
          gvrp:
            description: Whether the hosts register the uplink's VLAN with the physical switch through GVRP.
            type: bool
          ipv4_address:
            description: For an uplink with C(ovn_uplinks[].type=bridge), the IPv4 address of the bridge in CIDR notation, or V(none).
            type: str
          ipv4_gateway:
            description: For an uplink with C(ovn_uplinks[].type=physical), the IPv4 address of the upstream gateway in CIDR notation, such
              as V(198.18.1.1/24).
            type: str
          ipv4_gateway_hwaddr:
            description: The static MAC address of the uplink's IPv4 gateway.
            type: str
          ipv4_ovn_ranges:
            description: The IPv4 ranges, as V(FIRST-LAST), from which each network's router gets its address on the uplink.
            type: list
            elements: str
          ipv4_dhcp_ranges:
            description: The IPv4 ranges, as V(FIRST-LAST), that a managed bridge or another DHCP server on the uplink assigns.
            type: list
            elements: str
          ipv4_routes:
            description: The IPv4 prefixes that the physical network routes to the uplink, such as V(203.0.113.0/24).
            type: list
            elements: str
          ipv4_routes_anycast:
            description: Whether several networks may use the same external IPv4 addresses on the uplink (anycast).
            type: bool
          ipv6_address:
            description: For an uplink with C(ovn_uplinks[].type=bridge), the IPv6 address of the bridge in CIDR notation, or V(none).
            type: str
          ipv6_gateway:
            description: For an uplink with C(ovn_uplinks[].type=physical), the IPv6 address of the upstream gateway in CIDR notation, such
              as V(fd42:18:1::1/64).
            type: str
          ipv6_gateway_hwaddr:
            description: The static MAC address of the uplink's IPv6 gateway.
            type: str
          ipv6_ovn_ranges:
            description: The IPv6 ranges, as V(FIRST-LAST), from which each network's router gets its address on the uplink.
            type: list
            elements: str
          ipv6_dhcp_ranges:
            description: The IPv6 ranges, as V(FIRST-LAST), that a managed bridge or another DHCP server on the uplink assigns.
            type: list
            elements: str
          ipv6_routes:
            description: The IPv6 prefixes that the physical network routes to the uplink, such as V(2001:db8:77::/64).
            type: list
            elements: str
          ipv6_routes_anycast:
            description: Whether several networks may use the same external IPv6 addresses on the uplink (anycast).
            type: bool
          dns_nameservers:
            description: The DNS servers that networks on this uplink advertise to their instances.
            type: list
            elements: str
          ovn_ingress_mode:
            description: How inbound traffic from the uplink reaches addresses behind OVN routers.
            type: str
            choices: [l2proxy, routed]
            default: l2proxy
          user:
            description: Custom key-value metadata for your own use.
            type: dict
          state:
            description: Whether the uplink should exist.
            type: str
            choices: [present, absent]
            default: present
          description:
            description: Free-form description of the uplink.
            type: str
          managed:
            description: Whether the C(uplink) role creates the uplink's bridge on each gateway host, with IP forwarding, NAT, DHCP and DNS.
            type: bool
          bridge_driver:
            description: Whether a managed bridge is a Linux bridge (V(native), the default) or an Open vSwitch bridge.
            type: str
            choices: [native, openvswitch]
          bridge_hwaddr:
            description: The MAC address of a managed bridge.
            type: str
          bridge_mtu:
            description: The MTU of a managed bridge, from V(1280) to V(16384) bytes.
            type: int
          ipv4_nat:
            description: Whether the host applies source NAT to IPv4 traffic that leaves the subnet of a managed bridge.
            type: bool
          ipv4_nat_address:
            description: The source address for IPv4 NAT of a managed bridge.
            type: str
          ipv4_routing:
            description: Whether the host forwards IPv4 traffic to and from a managed bridge.
            type: bool
          ipv4_dhcp:
            description: Whether a managed bridge offers DHCPv4 to machines that are attached directly to it.
            type: bool
          ipv4_dhcp_expiry:
            description: The DHCPv4 lease time on a managed bridge, such as V(30m).
            type: str
          ipv6_nat:
            description: Whether the host applies source NAT to IPv6 traffic that leaves the subnet of a managed bridge.
            type: bool
          ipv6_nat_address:
            description: The source address for IPv6 NAT of a managed bridge.
            type: str
          ipv6_routing:
            description: Whether the host forwards IPv6 traffic to and from a managed bridge.
            type: bool
          ipv6_dhcp:
            description: Whether a managed bridge offers DHCPv6 to machines that are attached directly to it.
            type: bool
          ipv6_dhcp_expiry:
            description: The DHCPv6 lease time on a managed bridge, such as V(30m).
            type: str
          ipv4_dhcp_gateway:
            description: The default gateway for DHCP clients of a managed bridge, or V(none).
            type: str
          ipv6_dhcp_stateful:
            description: Whether a managed bridge assigns addresses from C(ovn_uplinks[].ipv6_dhcp_ranges) through DHCPv6.
            type: bool
          dns_domain:
            description: The local DNS domain of a managed bridge.
            type: str
          dns_mode:
            description: Which names the local DNS domain of a managed bridge contains.
            type: str
            choices: [managed, dynamic, none]
          dns_search:
            description: The DNS search domains for DHCP clients of a managed bridge.
            type: list
            elements: str
          raw_dnsmasq:
            description: Additional lines for the dnsmasq configuration file of a managed bridge.
            type: str
          vlan_tagged:
            description: Additional VLANs that the uplink carries with their tags, as VLAN IDs or ranges such as V(100-199).
            type: list
            elements: str
      ovn_networks:
        description: List of the OVN networks to manage.
        type: raw
        default: []
        options:
          name:
            description: The name of the network.
            type: str
            required: true
          base_name:
            description: The name prefix of the network's logical router, logical switches and other OVN objects.
            type: str
          renamed_from:
            description: The old name of a network that you want to rename to C(name).
            type: str
          flavor:
            description: Whether the network behaves like the OVN networks of the container manager LXD or like those of Incus.
            type: str
            choices: [lxd, incus]
            default: lxd
          network:
            description: The name of the uplink that connects the network to the physical network.
            type: str
            default: none
          chassis_order:
            description: System IDs of the network's gateway chassis in failover order.
            type: list
            elements: str
          bridge_hwaddr:
            description: The MAC address of the network's router.
            type: str
          bridge_mtu:
            description: The MTU of the instances' interfaces, from V(68) to V(16384) bytes.
            type: int
          encap_mtu:
            description: The MTU of the underlay interfaces that carry the tunnels between chassis, in bytes.
            type: int
          encap_ip:
            description: The tunnel endpoint address of one of your hosts.
            type: str
          bridge_external_interfaces:
            description: Host interfaces to bridge into the network.
            type: list
            elements: dict
            options:
              chassis:
                description: The system ID of the chassis that has the interface.
                type: str
                required: true
              name:
                description: The name of the host interface, up to 15 characters.
                type: str
                required: true
              parent:
                description: The interface on which to create the host interface as a VLAN interface.
                type: str
              vlan:
                description: The VLAN ID of the interface to create on C(parent).
                type: int
          bridge_multicast_snooping:
            description: Whether to enable multicast (IGMP and MLD) snooping on the network's switch.
            type: bool
          bridge_multicast_relay:
            description: Whether the network's router forwards multicast traffic.
            type: bool
          dns_domain:
            description: The DNS domain of the instances in the network.
            type: str
          dns_search:
            description: The DNS search domains to advertise to instances.
            type: list
            elements: str
          dns_nameservers:
            description: The DNS servers to advertise to instances.
            type: list
            elements: str
          dns_mode:
            description: Whether OVN answers DNS queries for instance names (V(managed)) or not (V(none)).
            type: str
            choices: [managed, none]
            default: managed
          dns_zone_forward:
            description: The forward DNS zones in which to publish the instance names.
            type: list
            elements: str
          dns_zone_reverse_ipv4:
            description: The reverse DNS zone in which to publish the IPv4 addresses of the instances.
            type: str
          dns_zone_reverse_ipv6:
            description: The reverse DNS zone in which to publish the IPv6 addresses of the instances.
            type: str
          ipv4_address:
            description: The router's IPv4 address and the network's subnet in CIDR notation, such as V(10.10.1.1/24).
            type: str
          ipv4_dhcp:
            description: Whether OVN provides IPv4 addresses to instances through DHCP.
            type: bool
            default: true
          ipv4_dhcp_expiry:
            description: The DHCP lease time, such as V(90m) or V(1h30m).
            type: str
          ipv4_dhcp_gateway:
            description: The default gateway that DHCP advertises to instances, or V(none) for no gateway.
            type: str
          ipv4_dhcp_ranges:
            description: The IPv4 ranges, as V(FIRST-LAST), from which NICs get automatic addresses.
            type: list
            elements: str
          ipv4_dhcp_routes:
            description: Static routes that DHCP advertises to instances, each as a prefix and its next hop, such as
              V(10.20.0.0/16,10.10.1.9).
            type: list
            elements: str
          ipv4_l3only:
            description: Whether IPv4 traffic between instances goes through the router (layer 3 only mode).
            type: bool
            default: false
          ipv4_nat:
            description: Whether to apply source NAT (SNAT) to outbound IPv4 traffic, using the router's address on the uplink.
            type: bool
          ipv4_nat_address:
            description: The IPv4 address to use for source NAT instead of the router's address on the uplink.
            type: str
          ipv6_address:
            description: The router's IPv6 address and the network's subnet in CIDR notation, such as V(fd42:10:1::1/64).
            type: str
          ipv6_dhcp:
            description: Whether OVN answers DHCPv6 requests from instances.
            type: bool
            default: true
          ipv6_dhcp_stateful:
            description: Whether instances get their IPv6 addresses through stateful DHCPv6 instead of stateless address autoconfiguration
              (SLAAC).
            type: bool
            default: false
          ipv6_l3only:
            description: Whether IPv6 traffic between instances goes through the router (layer 3 only mode).
            type: bool
            default: false
          ipv6_nat:
            description: Whether to apply source NAT (SNAT) to outbound IPv6 traffic, using the router's address on the uplink.
            type: bool
          ipv6_nat_address:
            description: The IPv6 address to use for source NAT instead of the router's address on the uplink.
            type: str
          ipv6_ra:
            description: Whether the network's router sends IPv6 router advertisements.
            type: bool
            default: true
          l2proxy:
            description: How the network's router implements proxy ARP and proxy NDP on the uplink.
            type: str
            choices: [dnat_and_snat, arp_proxy]
          security_acls:
            description: The names of the ACLs to apply to all NICs in the network, see P(overlay.ovn.network_acl#module).
            type: list
            elements: str
          security_acls_default_ingress_action:
            description: The action for packets to an instance that match no ACL rule.
            type: str
            choices: [allow, reject, drop]
          security_acls_default_ingress_logged:
            description: Whether to log packets to an instance that match no ACL rule.
            type: bool
          security_acls_default_egress_action:
            description: The action for packets from an instance that match no ACL rule.
            type: str
            choices: [allow, reject, drop]
          security_acls_default_egress_logged:
            description: Whether to log packets from an instance that match no ACL rule.
            type: bool
          tunnels:
            description: GRE or VXLAN tunnels that extend the network, at layer 2, to hosts outside OVN.
            type: list
            elements: dict
            options:
              name:
                description: The name of the tunnel.
                type: str
                required: true
              protocol:
                description: The encapsulation protocol of the tunnel.
                type: str
                required: true
                choices: [gre, vxlan]
              chassis:
                description: The system ID of the chassis on which the tunnel ends.
                type: str
              local:
                description: The IP address of the local tunnel endpoint.
                type: str
              remote:
                description: The IP addresses of the remote tunnel endpoints.
                type: list
                elements: str
              port:
                description: The UDP port of a VXLAN tunnel.
                type: int
              id:
                description: The network identifier (VNI) of a VXLAN tunnel.
                type: int
              group:
                description: The multicast group address of a VXLAN tunnel, used if C(remote) is not set.
                type: str
              interface:
                description: The host interface that carries the tunnel's packets.
                type: str
              ttl:
                description: The time to live (TTL) of the tunnel's packets.
                type: int
          user:
            description: Custom key-value metadata for your own use.
            type: dict
          volatile_bridge_hwaddr:
            description: A fallback MAC address for the network's router, used only if C(bridge_hwaddr) is not set.
            type: str
          volatile_network_ipv4_address:
            description: The router's IPv4 address on the uplink.
            type: str
          volatile_network_ipv6_address:
            description: The router's IPv6 address on the uplink.
            type: str
          state:
            description: Whether the network should exist.
            type: str
            choices: [present, absent]
            default: present
          description:
            description: Free-form description of the network.
            type: str
          security_acls_default_log_rate_limit:
            description: The maximum number of log messages per second for packets that match no ACL rule, from V(1) to V(1000000).
            type: int
          encap_ipsec:
            description: Whether the default MTU of the network leaves 40 more bytes for IPsec.
            type: bool
      ovn_instances:
        description: List of instances (containers and virtual machines) and their NICs.
        type: raw
        default: []
        options:
          name:
            description: Name of the instance, which is also its DNS host name.
            type: str
            required: true
          id:
            description: Identifier of the instance, such as a UUID, from which the names of its logical switch ports are built.
            type: str
          host:
            description: Inventory name of the chassis host on which the instance runs.
            type: str
            required: true
          state:
            description: Whether the NICs of the instance should exist.
            type: str
            choices: [present, absent]
            default: present
          nics:
            description: Network interfaces (NICs) of the instance.
            type: list
            elements: dict
            required: true
            options:
              name:
                description: The name of the NIC inside the instance.
                type: str
                default: eth0
              network:
                description: The name of the network to connect the NIC to, see P(overlay.ovn.network#module).
                type: str
                required: true
              type:
                description: How the NIC is attached on the host.
                type: str
                choices: [veth, tap, representor, link]
                default: veth
              host_name:
                description: Name of the host-side interface of the NIC, at most 15 characters.
                type: str
              netns:
                description: Network namespace or container in which to create the NIC.
                type: str
              persistent:
                description: Whether the NIC and its network namespace persist across reboots.
                type: bool
                default: false
              multi_queue:
                description: Whether to create the TAP device of a virtual machine with multiqueue support.
                type: bool
                default: false
              tap_user:
                description: Name or UID of the user who may open the TAP device, in addition to root.
                type: str
              tap_group:
                description: Name or GID of the group whose members may open the TAP device.
                type: str
              parent:
                description: Physical interface that provides the SR-IOV virtual function of a NIC with C(type=representor).
                type: str
              vf:
                description: Index of the SR-IOV virtual function of a NIC with C(type=representor).
                type: int
              enabled:
                description: Whether the NIC is active.
                type: bool
                default: true
              hwaddr:
                description: The MAC address of the NIC.
                type: str
              ipv4_address:
                description: A static IPv4 address for the NIC within the network's subnet, or V(none) for no IPv4 address in OVN.
                type: str
              ipv6_address:
                description: A static IPv6 address for the NIC, or V(none) for no IPv6 address in OVN.
                type: str
              ipv4_address_external:
                description: The external IPv4 address to use as the source of the NIC's outbound connections (SNAT), instead of the
                  network's NAT address.
                type: str
              ipv6_address_external:
                description: The external IPv6 address to use as the source of the NIC's outbound connections (SNAT), instead of the
                  network's NAT address.
                type: str
              ipv4_routes:
                description: IPv4 prefixes to route to the NIC from its own network and from peer networks.
                type: list
                elements: str
              ipv6_routes:
                description: IPv6 prefixes to route to the NIC from its own network and from peer networks.
                type: list
                elements: str
              ipv4_routes_external:
                description: IPv4 prefixes to route to the NIC and to make reachable from the uplink.
                type: list
                elements: str
              ipv6_routes_external:
                description: IPv6 prefixes to route to the NIC and to make reachable from the uplink.
                type: list
                elements: str
              dns_domain:
                description: The domain of the instance's DNS record.
                type: str
              limits_ingress:
                description: The bandwidth limit for traffic to the instance, such as V(10Mbit).
                type: str
              limits_egress:
                description: The bandwidth limit for traffic from the instance, such as V(10Mbit).
                type: str
              limits_max:
                description: The bandwidth limit for each direction of the NIC's traffic, such as V(100Mbit).
                type: str
              limits_priority:
                description: The priority of the NIC's bandwidth limits among the QoS rules of the logical switch, from V(0) to V(32767).
                type: int
              nested:
                description: The name of the parent NIC, if this NIC is a VLAN subinterface.
                type: str
              vlan:
                description: VLAN ID of a nested NIC, which sends its traffic through another NIC of the instance with this VLAN tag.
                type: int
              security_acls:
                description: The names of the ACLs to apply to the NIC, in addition to the ACLs of its network.
                type: list
                elements: str
              security_acls_default_ingress_action:
                description: The action for packets to the instance that match no ACL rule.
                type: str
                choices: [allow, reject, drop]
              security_acls_default_ingress_logged:
                description: Whether to log packets to the instance that match no ACL rule.
                type: bool
              security_acls_default_egress_action:
                description: The action for packets from the instance that match no ACL rule.
                type: str
                choices: [allow, reject, drop]
              security_acls_default_egress_logged:
                description: Whether to log packets from the instance that match no ACL rule.
                type: bool
              security_promiscuous:
                description: Whether the NIC also receives packets for unknown destination MAC addresses.
                type: bool
                default: false
              user:
                description: Custom key-value metadata for your own use.
                type: dict
              state:
                description: Whether the NIC should exist.
                type: str
                choices: [present, absent]
                default: present
              configure_netns:
                description: Whether the C(instance_nic) role creates the NIC's network namespace and configures its IP addresses, routes
                  and DNS servers, so that the instance needs no DHCP client.
                type: bool
              connected:
                description: Whether the NIC passes traffic.
                type: bool
              mtu:
                description: The MTU of the NIC, in bytes, which is set on its interface and announced through DHCP.
                type: int
              ipv4_gateway:
                description: The IPv4 default gateway of the instance, or V(none) for no default route through this NIC.
                type: str
              ipv6_gateway:
                description: The IPv6 default gateway of the instance, or V(none) for no default route through this NIC.
                type: str
