# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Give instances their NICs
    description:
      - Makes the ports of all NICs of the play's hosts in their networks in one transaction, unless the role
        P(overlay.ovn.network#role) has done so before. Then attaches those of each host's instances there, and waits until they are up.
      - NICs that are marked absent are removed first.
      - An instance whose C(host) changes is moved. The new host attaches its NICs, then the ports go over, then the
        old host lets go. Nothing leaves a host before the other has done its part.
    author:
      - overlay.ovn contributors
    options:
      ovn_central_group: &id001
        description:
          - The inventory group of the hosts that run OVN's databases.
        type: str
        default: ovn_central
      ovn_central_address: &id002
        description:
          - Variable of a central host. The address that its databases listen on.
          - Default is C(ansible_host) where that is an IP address, else the host's default IPv4 address.
        type: str
      ovn_northbound_connection: &id003
        description:
          - Endpoints of the northbound database.
          - Default is port 6641 of each central host's address.
        type: list
        elements: str
      ovn_northbound_host: &id004
        description:
          - The host that northbound tasks run on. It needs python3-ovsdbapp, and has to reach the database.
          - Default is the first central host that answers.
        type: str
      ovn_southbound_connection: &id005
        description:
          - Endpoints of the southbound database.
          - Default is port 6642 of each central host's address.
        type: list
        elements: str
      ovn_instances: &id006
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
                  - VLAN of a nested NIC, 1 to 4095.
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
                  - V(absent) removes the NIC.
                type: str
                choices: [present, absent]
                default: present
      ovn_only: &only
        description:
          - Names of instances, a list or a text with commas or lines. Nothing is done about others.
          - playbooks/instances.yml needs it; do not set it in the inventory.
        type: raw
      ovn_networks: &id007
        description:
          - The networks, as for the role P(overlay.ovn.network#role). Only C(name) and C(base_name) are read.
        type: raw
        default: []
      ovn_system_id:
        description:
          - Variable of a chassis. Its name in the southbound database, unique in the cluster.
          - Default is the host's name in the inventory.
        type: str
      ovn_integration_bridge:
        description:
          - Name of the integration bridge.
        type: str
        default: br-int
      ovn_wait:
        description:
          - What a change of the northbound database waits for. V(sb) is until ovn-northd has seen it, V(hv) until every chassis has
            done it.
          - Unless it is V(none), each host waits until its NICs are up, too.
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
      ovn_ovs_connection:
        description:
          - Variable of a host. Where its Open_vSwitch database listens.
        type: list
        elements: str
        default: ["unix:/var/run/openvswitch/db.sock"]
      ovn_state: &id008
        description:
          - V(absent) takes away what the role makes.
          - Set it in a playbook for one run, as playbooks/teardown.yml does, not in the inventory.
        type: str
        choices:
          - present
          - absent
        default: present
  absent:
    short_description: Detach NICs that go
    description:
      - Detaches the NICs that are marked absent from the instances of the host, or all with O(ovn_state=absent).
      - Their ports go afterwards, with the role P(overlay.ovn.network#role).
    author:
      - overlay.ovn contributors
    options:
      ovn_instances: *id006
      ovn_only: *only
      ovn_networks: *id007
      ovn_state: *id008
  detach:
    short_description: Detach the NICs of the host's instances
    description:
      - The host's half only. The ports stay in the networks and keep their addresses, and the role's main tasks attach the NICs again.
      - playbooks/evacuate.yml and playbooks/decommission.yml run this.
    author:
      - overlay.ovn contributors
    options:
      ovn_instances: *id006
      ovn_only: *only
      ovn_networks: *id007
