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
