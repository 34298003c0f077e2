# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Make a host a chassis
    description:
      - Installs Open vSwitch and ovn-controller, starts them, writes who the host is and where the southbound database is, and waits
        until the chassis is registered there.
      - Two hosts of the inventory with one system-id or one tunnel address are an error, before anything is written.
      - With O(ovn_state=absent) ovn-controller is stopped and the host leaves the cluster. Open vSwitch and the packages stay.
    author:
      - overlay.ovn contributors
    options:
      ovn_central_group: &id001
        description:
          - The inventory group of the hosts that run OVN's databases.
        type: str
        default: ovn_central
      ovn_chassis_group: &id002
        description:
          - The inventory group of the hosts that run ovn-controller.
        type: str
        default: ovn_chassis
      ovn_central_address: &id003
        description:
          - Variable of a central host. The address that its databases listen on.
          - Default is C(ansible_host) where that is an IP address, else the host's default IPv4 address.
        type: str
      ovn_southbound_connection: &id004
        description:
          - Endpoints of the southbound database.
          - Default is port 6642 of each central host's address.
        type: list
        elements: str
      ovn_system_id: &id005
        description:
          - Variable of a chassis. Its name in the southbound database, unique in the cluster.
          - Default is the host's name in the inventory.
        type: str
      ovn_chassis_force:
        description:
          - Whether a host may become another chassis than it is (another O(ovn_system_id)), or take the name or tunnel address of
            one that is gone. What it was leaves the southbound database and the groups of gateways, and the ports of its instances
            ask for the new name.
          - Meant for one run, with C(-e). Everything of the host is interrupted.
        type: bool
        default: false
      ovn_encap_ip: &id006
        description:
          - Variable of a chassis. Addresses that tunnels end at, unique in the cluster.
          - Default is C(ansible_host) where that is an IP address, else the host's default IPv4 address.
        type: list
        elements: str
      ovn_encap_type:
        description:
          - Kinds of tunnels.
        type: list
        elements: str
        default:
          - geneve
      ovn_bridge_datapath_type:
        description:
          - Datapath of the bridges, V(system) in the kernel or V(netdev) in userspace. Empty leaves what is.
        type: str
        choices:
          - ''
          - system
          - netdev
        default: ''
      ovn_integration_bridge: &id007
        description:
          - Name of the integration bridge, of one chassis or of all.
          - A chassis whose bridge has NICs keeps it. The documentation on operations says how to lead it to another one.
        type: str
        default: br-int
      ovn_chassis_settings:
        description:
          - >-
            Variable of a chassis or of all. The other settings of a chassis, as M(overlay.ovn.chassis) knows them. What is not given stays
            as it is.
          - A group's value and a host's are not merged; combine them in the inventory where both are needed.
        type: dict
        options:
          remote_probe_interval:
            description:
              - Milliseconds of silence before the connection to the southbound database is probed, V(1000) or more. V(0) switches that off.
              - OVN's default is V(5000). Busy servers and many chassis want more, such as V(60000).
            type: int
          openflow_probe_interval:
            description:
              - Seconds of silence before the connection to the integration bridge is probed, V(5) or more. V(0) switches that off.
              - OVN up to 23.09. Newer releases do not probe.
            type: int
          monitor_all:
            description:
              - Whether ovn-controller follows the whole southbound database. It costs memory on the host, and relieves the server.
              - OVN's default is V(false). V(true) is better where most hosts have instances in most networks.
            type: bool
          match_northd_version:
            description:
              - Whether ovn-controller stops to follow the database while ovn-northd is of another version, for upgrades out of order.
              - OVN's default is V(false).
            type: bool
          bridge_remote:
            description:
              - >-
                Where ovn-controller finds the management socket of the integration bridge. OVN's default is C(unix:BRIDGE.mgmt) in Open
                vSwitch's run directory.
              - OVN 24.09 and newer.
            type: str
          bridge_remote_probe_interval:
            description:
              - Milliseconds of silence before that connection is probed. OVN's default is V(0), never.
              - OVN 24.09 and newer.
            type: int
          encap_ip_default:
            description:
              - Which of several addresses in C(encap_ip) is used where nothing says which one. An empty text leaves it to OVN.
              - OVN 24.09 and newer.
            type: str
          encap_csum:
            description:
              - Whether other chassis shall send tunnel packets with checksums. OVN's default is V(true).
            type: bool
          encap_tos:
            description:
              - >-
                The type of service of tunnel packets, V(0) to V(255), V(inherit) to take it from the packet inside, or V(none), OVN's
                default.
            type: str
          encap_df_default:
            description:
              - Whether tunnel packets forbid to be fragmented. Open vSwitch's default is V(true).
            type: bool
          set_local_ip:
            description:
              - Whether tunnels begin at the address in C(encap_ip) whatever the host's routes say.
              - OVN up to 24.03. Newer releases always do that.
            type: bool
          enable_flow_based_tunnels:
            description:
              - >-
                Whether all chassis share one tunnel port of each kind. Experimental, without BFD, so without failover of gateways. OVN's
                default is V(false).
              - OVN 26.03 and newer.
            type: bool
          transport_zones:
            description:
              - Tunnels are made only among chassis that share a zone. An empty list stands for all chassis.
            type: list
            elements: str
          is_interconn:
            description:
              - Whether this host is a gateway between OVN deployments. OVN's default is V(false).
            type: bool
          bridge_mappings:
            description:
              - Which bridge carries which physical network, merged entry by entry.
            type: dict
          chassis_mac_mappings:
            description:
              - Which Ethernet address stands for this host on which physical network, merged entry by entry.
            type: dict
          cms_options:
            description:
              - Notes of a cloud management system, merged entry by entry.
              - A value of V(true) stands for an entry without a value, such as C(enable-chassis-as-gw).
            type: dict
          enable_lflow_cache:
            description:
              - Whether ovn-controller keeps what it worked out of logical flows. OVN's default is V(true).
            type: bool
          limit_lflow_cache:
            description:
              - The most entries of that cache. OVN's default is no limit.
            type: int
          memlimit_lflow_cache_kb:
            description:
              - The most memory of that cache, in KB. OVN's default is no limit.
            type: int
          trim_limit_lflow_cache:
            description:
              - The number of entries from which memory is given back when the cache shrinks. OVN's default is V(10000).
            type: int
          trim_wmark_perc_lflow_cache:
            description:
              - >-
                To which share of its highest number of entries the cache must shrink for that, in percent, V(0) to V(100). OVN's default is
                V(50).
            type: int
          trim_timeout_ms:
            description:
              - Milliseconds without any change after which memory is given back in any case. OVN's default is V(30000).
            type: int
          ofctrl_wait_before_clear:
            description:
              - Milliseconds that a starting ovn-controller keeps the flows of the one before it. OVN's default is V(0).
              - OVN up to 25.03. Newer releases keep them until the new ones are ready.
            type: int
          garp_max_timeout_sec:
            description:
              - >-
                Seconds between announcements of addresses on physical networks at most, without end. OVN's default is V(0), a few
                announcements at the beginning only. V(30) helps where switches forget addresses.
              - OVN 23.09 and newer.
            type: int
          arp_nd_max_timeout_sec:
            description:
              - >-
                Seconds at most between questions for the Ethernet address of a route's next hop. OVN's default is V(0), it asks without
                pause.
              - OVN 25.03 and newer.
            type: int
          ct_zone_range:
            description:
              - >-
                The zones of connection tracking that ovn-controller may use, two numbers of V(1) to V(65535) with a dash between them.
                OVN's default is all of them.
              - OVN 24.09 and newer.
            type: str
          dynamic_routing_port_mapping:
            description:
              - >-
                Which interface of this host learns the routes for which name (C(dynamic-routing-port-name) of router ports), merged
                entry by entry.
              - OVN 25.03 and newer.
            type: dict
          cleanup_on_exit:
            description:
              - Whether ovn-controller takes its chassis out of the southbound database when it ends. OVN's default is V(false).
              - OVN 25.09 and newer.
            type: bool
          evpn_vxlan_ports:
            description:
              - The UDP ports of EVPN's tunnels.
              - OVN 25.09 and newer.
            type: list
            elements: str
          evpn_local_ip:
            description:
              - Where EVPN's tunnels begin, as C(ADDRESS), or as C(VNI-ADDRESS) for one VXLAN network.
              - OVN 25.09 and newer, more than one with 26.03 and newer.
            type: list
            elements: str
          hw_offload:
            description:
              - Whether Open vSwitch hands flows to network cards that can take them (C(other_config:hw-offload)). The default is V(false).
              - >-
                It takes effect when ovs-vswitchd is started again; see C(restart_needed). The module does not do that, as it interrupts
                traffic.
            type: bool
          vlan_limit:
            description:
              - >-
                How many VLAN tags of a packet are looked at (C(other_config:vlan-limit)). V(0) for as many as Open vSwitch can, as networks
                with VLANs inside of VLANs need. ovn-controller sets V(0) when it starts.
            type: int
          external_ids:
            description:
              - Other keys of the host's row, merged key by key. A key whose value is null is removed, one with an option of its own too.
              - >-
                C(KEY-CHASSIS), such as C(ovn-encap-ip-host1), stands for C(KEY) where several ovn-controllers run on a host (OVN 23.03 and
                newer). ovn-controller prefers it. A task that sets an option whose key is hidden by one of these warns.
            type: dict
          other_config:
            description:
              - >-
                Other settings of Open vSwitch, in C(other_config) of the host's row, merged key by key. A key whose value is null is
                removed.
            type: dict
          replace:
            description:
              - Whether the maps given hold exactly the entries given.
            type: bool
      ovn_ovs_bridges:
        description:
          - >-
            Variable of a chassis. Bridges of Open vSwitch beside the integration bridge and those of uplinks, as M(overlay.ovn.ovs_bridge)
            knows them.
          - They stay when O(ovn_state=absent), as others may have ports in them.
        type: list
        elements: dict
        options:
          name:
            description:
              - The bridge's name, at most 15 characters.
            type: str
            required: true
          datapath_type:
            description:
              - V(system) is the kernel's datapath, V(netdev) the one in user space. An empty text stands for V(system).
            type: str
            choices:
              - ''
              - system
              - netdev
          fail_mode:
            description:
              - What the bridge does without a controller. With V(standalone) it switches by itself, with V(secure) it drops.
            type: str
            choices:
              - standalone
              - secure
          mcast_snooping_enable:
            description:
              - Whether multicast goes only where it was asked for.
            type: bool
          stp_enable:
            description:
              - Whether the bridge speaks the spanning tree protocol.
            type: bool
          rstp_enable:
            description:
              - Whether the bridge speaks the rapid spanning tree protocol.
            type: bool
          protocols:
            description:
              - The versions of OpenFlow that the bridge speaks, such as V(OpenFlow15).
            type: list
            elements: str
          unset:
            description:
              - Options whose values are taken back, so that Open vSwitch's defaults hold again. What is not named is left as it is.
            type: list
            elements: str
            choices:
              - datapath_type
              - fail_mode
              - protocols
          other_config:
            description:
              - Settings of the bridge, such as V(hwaddr) or V(disable-in-band).
              - Keys that are not named are left as they are, a key whose value is null is removed.
            type: dict
          external_ids:
            description:
              - Notes of yours on the bridge.
              - Keys that are not named are left as they are, a key whose value is null is removed.
            type: dict
          state:
            description:
              - Whether it shall be there.
            type: str
            choices:
              - present
              - absent
      ovn_ovs_bonds:
        description:
          - Variable of a chassis. Bonds of Open vSwitch, as M(overlay.ovn.ovs_bond) knows them.
          - They go when O(ovn_state=absent). A host that is reached through one of them is cut off then.
        type: list
        elements: dict
        options:
          name:
            description:
              - The bond's name, at most 15 characters. A link of that name is not made.
            type: str
            required: true
          bridge:
            description:
              - >-
                The bridge that holds the bond. It is needed with C(state: present).
              - >-
                With C(state: absent) a bond of that name in another bridge is left alone.
            type: str
          interfaces:
            description:
              - >-
                The links that are its members, two or more. They are needed with C(state: present).
            type: list
            elements: str
          interface_type:
            description:
              - The type of all members, such as V(dpdk). By default they are links of this host, which must be there.
            type: str
          interface_options:
            description:
              - >-
                Options of members by their names, such as V({"dpdk0":{"dpdk-devargs":"0000:04:00.0"}}). A name that is a PCI
                address cannot be one.
              - Keys that are not named are left as they are, a key whose value is null is removed.
            type: dict
          bond_mode:
            description:
              - >-
                How traffic is spread. With V(active-backup) one member carries all of it, with V(balance-slb) it is spread by Ethernet
                address and VLAN, with V(balance-tcp) by flow, which needs LACP on the switch.
              - Open vSwitch's default is V(active-backup).
            type: str
            choices:
              - active-backup
              - balance-slb
              - balance-tcp
          lacp:
            description:
              - Whether the switch is told about the bond. V(active) begins to speak, V(passive) answers. Open vSwitch's default is V(off).
              - Where the switch does not answer, the bond carries nothing, unless C(lacp-fallback-ab) in C(other_config) is V(true).
            type: str
            choices:
              - active
              - passive
              - 'off'
          bond_updelay:
            description:
              - For how many milliseconds a member must be up before it is used. Open vSwitch's default is V(0).
            type: int
          bond_downdelay:
            description:
              - For how many milliseconds a member must be down before it is not used any longer. Open vSwitch's default is V(0).
            type: int
          tag:
            description:
              - The VLAN of an access port.
            type: int
          trunks:
            description:
              - The VLANs of a trunk port. All, when it has none.
            type: list
            elements: int
          vlan_mode:
            description:
              - How the bond treats VLAN tags. It follows from C(tag) and C(trunks) when it is not given.
            type: str
            choices:
              - access
              - dot1q-tunnel
              - native-tagged
              - native-untagged
              - trunk
          unset:
            description:
              - Options whose values are taken back, so that Open vSwitch's defaults hold again. What is not named is left as it is.
            type: list
            elements: str
            choices:
              - tag
              - trunks
              - vlan_mode
              - bond_mode
              - lacp
              - bond_updelay
              - bond_downdelay
          other_config:
            description:
              - Settings of the bond, such as V(lacp-time), V(lacp-fallback-ab) or V(bond-rebalance-interval).
              - Keys that are not named are left as they are, a key whose value is null is removed.
            type: dict
          external_ids:
            description:
              - Notes of yours on the row.
              - Keys that are not named are left as they are, a key whose value is null is removed.
            type: dict
          state:
            description:
              - Whether it shall be there.
            type: str
            choices:
              - present
              - absent
      ovn_ovs_patches:
        description:
          - Variable of a chassis. Pairs of patch ports between bridges, as M(overlay.ovn.ovs_patch) knows them.
          - They go when O(ovn_state=absent).
        type: list
        elements: dict
        options:
          name:
            description:
              - The port in C(bridge).
            type: str
            required: true
          bridge:
            description:
              - >-
                The first bridge. With C(state: absent) a port of that name in another bridge is left alone.
            type: str
            required: true
          peer:
            description:
              - The port in C(peer_bridge).
            type: str
            required: true
          peer_bridge:
            description:
              - >-
                The second bridge. With C(state: absent) a port of that name in another bridge is left alone.
            type: str
            required: true
          state:
            description:
              - Whether it shall be there.
            type: str
            choices:
              - present
              - absent
      ovn_ovs_managers:
        description:
          - Who else may connect to Open vSwitch's database, as M(overlay.ovn.ovs_manager) knows them.
          - They go when O(ovn_state=absent).
        type: list
        elements: dict
        options:
          target:
            description:
              - >-
                Where the database listens, V(ptcp:[PORT][:ADDRESS]) without or V(pssl:[PORT][:ADDRESS]) with TLS. The port is V(6640) by
                default. Without an address it is all IPv4 addresses; V([::]) is all IPv4 and IPv6 addresses.
              - Or where it connects to, V(tcp:HOST[:PORT]) or V(ssl:HOST[:PORT]).
              - IPv6 addresses stand in brackets.
            type: str
            required: true
          connection_mode:
            description:
              - Whether the connection goes over Open vSwitch's own bridges (V(in-band)) or past them.
            type: str
            choices:
              - in-band
              - out-of-band
          inactivity_probe:
            description:
              - After how many idle milliseconds the other side is probed. V(0) for never.
              - Where it was never set Open vSwitch decides, 5 seconds.
            type: int
          max_backoff:
            description:
              - How many milliseconds at most may pass between two attempts to connect, V(1000) or more.
              - Where it was never set Open vSwitch decides, 8 seconds.
            type: int
          other_config:
            description:
              - Further settings of the connection. V(dscp) is the mark of its packets, V(0) to V(63).
              - Keys that are not named are left as they are, a key whose value is null is removed.
            type: dict
          external_ids:
            description:
              - Notes of yours on the row.
              - Keys that are not named are left as they are, a key whose value is null is removed.
            type: dict
          state:
            description:
              - Whether it shall be there.
            type: str
            choices:
              - present
              - absent
      ovn_ovs_ssl:
        description:
          - >-
            The files that Open vSwitch and ovn-controller make TLS connections with, as M(overlay.ovn.ovs_ssl) knows them. They must lie on
            the host.
          - The setting goes when O(ovn_state=absent), the files stay.
          - For O(ovn_tls=false). Else they are those of the role P(overlay.ovn.pki#role).
        type: dict
        options:
          private_key:
            description:
              - The host's private key, the name of a file in PEM form. Needed to make the row.
            type: path
          certificate:
            description:
              - The host's certificate, the name of a file in PEM form. Needed to make the row.
            type: path
          ca_cert:
            description:
              - The certificate of the authority that others are checked with, the name of a file in PEM form. Needed to make the row.
            type: path
          bootstrap_ca_cert:
            description:
              - >-
                Whether the certificate of the authority is taken from the first peer where the file is not there. Whoever is that first
                peer is trusted from then on.
            type: bool
          external_ids:
            description:
              - Notes of yours on the row.
              - Keys that are not named are left as they are, a key whose value is null is removed.
            type: dict
      ovn_tls:
        description:
          - Whether the databases and their clients speak TLS, with certificates of the role P(overlay.ovn.pki#role).
          - Without it, whoever reaches the ports of the databases owns the networks.
        type: bool
        default: true
      ovn_wait_timeout:
        description:
          - How many seconds it waits until the host is registered in the southbound database.
        type: int
        default: 60
      ovn_distribution:
        description:
          - Variable of a host. Whose names of packages, services and files it has. Default is what its facts say.
        type: str
        choices: [Debian, RedHat, Fedora, Suse]
      ovn_manage_packages:
        description:
          - Variable of a host. Whether packages are installed there. With V(false) all that is needed is taken to be there.
        type: bool
        default: true
      ovn_manage_services:
        description:
          - Variable of a host. With V(false) others run Open vSwitch and OVN there, and nothing is started or stopped. Databases are left
            as they are. A chassis gets the settings of the inventory, and keeps them when it is taken away.
        type: bool
        default: true
      ovn_service_user:
        description:
          - The user that OVN's daemons run as. Default is V(root) on Debian, and V(openvswitch) on the others.
        type: str
      ovn_ovs_connection:
        description:
          - Variable of a host. Where its Open_vSwitch database listens.
        type: list
        elements: str
        default: ["unix:/var/run/openvswitch/db.sock"]
      ovn_chassis_packages:
        description:
          - The packages of a chassis, the one with ovn-controller first. Default is that of O(ovn_distribution).
        type: list
        elements: str
      ovn_ovs_service:
        description:
          - The service of Open vSwitch. Default is that of O(ovn_distribution).
        type: str
      ovn_controller_service:
        description:
          - The service of ovn-controller. Default is that of O(ovn_distribution).
        type: str
      ovn_state:
        description:
          - V(absent) takes away what the role makes.
          - Set it in a playbook for one run, as playbooks/teardown.yml does, not in the inventory.
        type: str
        choices:
          - present
          - absent
        default: present
  preflight:
    short_description: Check who is who among the chassis
    description:
      - Only the checks of the role. Writes nothing.
    author:
      - overlay.ovn contributors
    options:
      ovn_central_group: *id001
      ovn_chassis_group: *id002
      ovn_central_address: *id003
      ovn_southbound_connection: *id004
      ovn_system_id: *id005
      ovn_encap_ip: *id006
      ovn_integration_bridge: *id007
