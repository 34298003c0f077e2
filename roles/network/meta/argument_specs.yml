# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Manage OVN networks
    description:
      - Configures networks, ACLs, address sets, forwards, load balancers, peerings and the logical ports of NICs in the northbound
        database. All changes are applied from one host in a single transaction.
      - Hosts that the P(overlay.ovn.uplink#role) role attached to an uplink earlier in the playbook become gateways of the networks on that
        uplink. This entry point never removes a gateway; the C(site) playbook removes former gateways in a later play.
    author:
      - overlay.ovn contributors
    options: &main
      ovn_central_group: &central_group
        description:
          - Name of the inventory group whose hosts run the OVN databases and ovn-northd.
        type: str
        default: ovn_central
      ovn_chassis_group: &chassis_group
        description:
          - Name of the inventory group whose hosts run ovn-controller.
        type: str
        default: ovn_chassis
      ovn_gateways_group: &gateways_group
        description:
          - Name of the inventory group whose chassis are attached to the uplinks and act as gateways.
          - If the group is missing or empty, all chassis are gateways.
        type: str
        default: ovn_gateways
      ovn_central_address: &central_address
        description:
          - IP address on which the OVN databases of a central host listen. Set it per host.
          - Defaults to C(ansible_host) if that is an IP address, otherwise to the host's default IPv4 address.
        type: str
      ovn_northbound_connection: &northbound_connection
        description:
          - Endpoints of the OVN northbound database, such as V(ssl:198.18.0.11:6641). Defaults to port 6641 on each central host.
        type: list
        elements: str
      ovn_ca_cert: &ca_cert
        description:
          - Path to the PEM CA certificate that is used to verify the OVN databases, on the host that runs northbound tasks.
          - Set this path for databases that this collection did not deploy. With C(ovn_tls), the default is the file from the
            P(overlay.ovn.pki#role) role.
        type: path
      ovn_certificate: &certificate
        description:
          - Path to the PEM client certificate for the OVN databases, on the host that runs northbound tasks.
          - Set this path for databases that this collection did not deploy. With C(ovn_tls), the default is the file from the
            P(overlay.ovn.pki#role) role.
        type: path
      ovn_private_key: &private_key
        description:
          - Path to the PEM private key of the client certificate O(ovn_certificate), on the host that runs northbound tasks.
          - Set this path for databases that this collection did not deploy. With C(ovn_tls), the default is the file from the
            P(overlay.ovn.pki#role) role.
        type: path
      ovn_verify_host: &verify_host
        description:
          - Whether to verify that the certificate of a database server matches its host name or IP address. Set it to V(false) for
            certificates from C(ovs-pki) or MicroOVN, which do not match.
        type: bool
        default: true
      ovn_northbound_host: &northbound_host
        description:
          - Host on which the tasks that access the northbound database run. The host needs C(python3-ovsdbapp) and network access to the
            database.
          - Defaults to the first reachable central host that has the databases.
        type: str
      ovn_southbound_connection: &southbound_connection
        description:
          - Endpoints of the OVN southbound database, such as V(ssl:198.18.0.11:6642). Defaults to port 6642 on each central host.
        type: list
        elements: str
      ovn_networks_force:
        description:
          - Whether deleting a network also deletes its NICs, forwards and peerings that are not in the inventory, and whether
            C(ipv4_dhcp_ranges) may exclude addresses that NICs are using.
          - Pass this variable with C(-e) for a single run.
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
          - List of connections that must be allowed or blocked, used as reachability tests.
          - The C(site) playbook warns before applying a change that would violate an expectation, and fails at the end of the run if one is
            not met. The C(status) playbook also verifies the expectations.
        type: raw
        default: []
        options:
          from:
            description:
              - The sources of the connection. Each item is an IP address or the name of an instance, logical port, network, ACL or port
                group. A network, ACL or port group stands for all of its NICs. V(outside) stands for external hosts that are reached
                through the uplinks.
              - If a name is ambiguous, prefix it with its type, as in V(network web), V(acl web) or V(group web).
              - The expectation must hold for every listed source.
            type: list
            elements: str
            required: true
          to:
            description:
              - The targets of the connection. Each item is an IP address, V(outside), or the name of an instance, logical port, network,
                ACL or port group.
              - The listen address of a forward or load balancer counts as reachable if all of its backends are reachable.
            type: list
            elements: str
            required: true
          protocol:
            description:
              - The protocol of the connection. Defaults to V(tcp) if C(expectations[].port) is set, and to V(icmp) (ping) otherwise.
            type: str
            choices: [tcp, udp, sctp, icmp]
          port:
            description:
              - The destination port. If the target is a NIC, this is the port on the NIC, after any port mapping of a forward or load
                balancer.
            type: int
          reachable:
            description:
              - Whether the sources must be able to reach the targets. With V(false), no source in C(expectations[].from) may reach any
                target in C(expectations[].to).
            type: bool
            default: true
          only:
            description:
              - Whether to also require that no instance other than the listed sources can reach the targets.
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
          - Path on the controller to which a check mode run writes a network diagram that highlights the planned additions, changes and
            deletions. The extension C(.svg) selects SVG, C(.md) or C(.mmd) Mermaid, and any other HTML.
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
      ovn_network_acls:
        description:
          - List of network ACLs (firewall rule sets). Each item accepts C(state) and the options of P(overlay.ovn.network_acl#module).
          - Networks and NICs reference ACLs in C(security_acls). An ACL can be deleted with C(state=absent) once nothing references it.
        type: raw
        default: []
      ovn_network_address_sets:
        description:
          - List of named address sets for use in ACL rules. Each item accepts C(state) and the options of
            P(overlay.ovn.network_address_set#module).
        type: raw
        default: []
      ovn_network_forwards:
        description:
          - List of network forwards (floating IPs and port forwarding). Each item accepts C(state) and the options of
            P(overlay.ovn.network_forward#module).
        type: raw
        default: []
      ovn_network_load_balancers:
        description:
          - List of load balancers. Each item accepts C(state) and the options of P(overlay.ovn.network_load_balancer#module).
          - Instances that are listed in C(pools) must have a NIC in the network.
        type: raw
        default: []
      ovn_network_peers:
        description:
          - List of peerings, which route traffic directly between two networks. Each item accepts C(state) and the options of
            P(overlay.ovn.network_peer#module).
          - One item configures both directions.
        type: raw
        default: []
      ovn_instances:
        description:
          - List of instances and their NICs, in the format of the P(overlay.ovn.instance_nic#role) role. The network role creates the
            logical switch ports of the NICs but does not attach them on the hosts.
        type: raw
        default: []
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
      ovn_system_id:
        description:
          - Unique name of the host's chassis in the southbound database. Set it per host. Defaults to the inventory hostname.
        type: str
      ovn_wait:
        description:
          - How far a northbound database change must propagate before the role continues. V(sb) waits until ovn-northd has updated the
            southbound database, V(hv) waits until every chassis has applied the change, and V(none) does not wait.
        type: str
        choices:
          - none
          - sb
          - hv
        default: sb
      ovn_wait_timeout:
        description:
          - Maximum time in seconds to wait for OVN to apply a change.
        type: int
        default: 60
      ovn_state:
        description:
          - Whether the role creates its configuration (V(present)) or deletes it (V(absent)).
          - Set this variable for a single run, as the C(teardown) playbook does. Do not set it in the inventory.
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
      - Fails the host's gateways over to other chassis and waits for the failover. The host can be unreachable, and stays evacuated until
        the C(return_to_service) entry point runs.
      - The C(evacuate) playbook uses this entry point.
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
          - Unique name of the host's chassis in the southbound database. Set it per host. Defaults to the inventory hostname.
        type: str
      ovn_evacuate_force: &evacuate_force
        description:
          - Whether to remove a gateway chassis even if it is the last gateway of a network, which then loses external connectivity.
        type: bool
        default: false
      ovn_evacuate_ha_chassis_groups: &evacuate_ha_chassis_groups
        description:
          - Names of HA chassis groups that this collection did not create and from which the chassis should also be removed.
        type: list
        elements: str
      ovn_evacuate_router_ports: &evacuate_router_ports
        description:
          - Names of router ports that this collection did not create and from whose C(Gateway_Chassis) list the chassis should also be
            removed.
        type: list
        elements: str
      ovn_wait_timeout: &gateway_timeout
        description:
          - Maximum time in seconds to wait for gateway failover to complete. Defaults to V(60).
        type: int
  return_to_service:
    short_description: Add an evacuated host back to its HA chassis groups
    description:
      - Restores the gateway memberships that the host had before its evacuation, except for networks whose uplink the host no longer has.
        The host also becomes a gateway of each network in C(ovn_networks) whose uplink the P(overlay.ovn.uplink#role) role attached earlier
        in the playbook.
      - The C(return_to_service) playbook uses this entry point.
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
          - List of OVN networks, in the same format as for the C(main) entry point.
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
      - Fails over the gateways of the selected hosts, as the first step of the C(decommission) playbook.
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
          - Inventory names or system IDs of the hosts to decommission, as a list or as a string separated by commas or newlines.
        type: raw
        required: true
      ovn_decommission_confirm: &decommission_confirm
        description:
          - Confirm the permanent removal of the hosts. Without confirmation, the run only reports what would be deleted.
        type: bool
        default: false
      ovn_evacuate_force: *evacuate_force
      ovn_evacuate_ha_chassis_groups: *evacuate_ha_chassis_groups
      ovn_evacuate_router_ports: *evacuate_router_ports
      ovn_wait_timeout: *gateway_timeout
  decommission:
    short_description: Remove hosts from the southbound database
    description:
      - Deletes the chassis records of the selected hosts, as the last step of the C(decommission) playbook. A chassis that is still in an
        HA chassis group cannot be deleted.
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
