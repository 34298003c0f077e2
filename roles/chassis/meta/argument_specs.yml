# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Configure a host as an OVN chassis
    description:
      - Installs and starts Open vSwitch and ovn-controller, configures the system ID, tunnel addresses and southbound database endpoints,
        and waits until the chassis is registered in the southbound database.
      - If two inventory hosts have the same system ID or tunnel address, the role fails before making changes.
      - With O(ovn_state=absent), the role stops ovn-controller and unregisters the chassis. Open vSwitch keeps running and the packages
        stay installed.
    author:
      - overlay.ovn contributors
    examples: |
      - name: Deploy the chassis on the hosts of your own group
        hosts: hypervisors
        vars:
          ovn_central_group: dbservers
          ovn_chassis_group: hypervisors
        roles:
          - overlay.ovn.chassis
    options:
      ovn_central_group: &id001
        description:
          - Name of the inventory group whose hosts run the OVN databases and ovn-northd.
        type: str
        default: ovn_central
      ovn_chassis_group: &id002
        description:
          - Name of the inventory group whose hosts run ovn-controller.
        type: str
        default: ovn_chassis
      ovn_central_address: &id003
        description:
          - IP address on which the OVN databases of a central host listen. Set it per host.
          - Defaults to C(ansible_host) if that is an IP address of the host, otherwise to the host's default IPv4 address.
        type: str
      ovn_southbound_connection: &id004
        description:
          - Endpoints of the OVN southbound database, such as V(ssl:198.18.0.11:6642). Defaults to port 6642 on each central host.
        type: list
        elements: str
      ovn_system_id: &id005
        description:
          - Unique name of the host's chassis in the southbound database. Set it per host. Defaults to the inventory hostname.
        type: str
      ovn_chassis_force:
        description:
          - Whether a host may replace a chassis that is already registered in the southbound database. Enable this to change the host's
            O(ovn_system_id). You also need it to reuse the system ID or tunnel address of a removed host.
          - The old chassis is deleted and removed from its HA chassis groups. Its instance ports move to the new chassis.
          - The replacement interrupts all OVN traffic on the host. Pass this variable with C(-e) for a single run.
        type: bool
        default: false
      ovn_encap_ip: &id006
        description:
          - IP addresses of the host's tunnel endpoints. Set them per host, because no two chassis may share an address.
          - Defaults to C(ansible_host) if that is an IP address, otherwise to the host's default IPv4 address.
          - A host that does not have the address in C(ansible_host) keeps its current tunnel address. A new one uses its default IPv4
            address if the central hosts fall back to theirs in the same way.
        type: list
        elements: str
      ovn_encap_type:
        description:
          - Encapsulation protocols for the tunnels between chassis.
          - B(ACLs do not hold between hosts over VXLAN), so a deployment with ACLs requires V(geneve) on every chassis. OVN prefers
            Geneve if both ends have it.
        type: list
        elements: str
        default:
          - geneve
      ovn_bridge_datapath_type:
        description:
          - Datapath type of the Open vSwitch bridges, V(system) for the kernel or V(netdev) for userspace. An empty string keeps the
            current type.
        type: str
        choices:
          - ''
          - system
          - netdev
        default: ''
      ovn_integration_bridge: &id007
        description:
          - Name of the Open vSwitch integration bridge, to which instance NICs are attached. The name can differ between hosts.
          - The name cannot be changed while NICs are attached to the bridge. Detach them first.
        type: str
        default: br-int
      ovn_chassis_settings:
        description:
          - Additional ovn-controller and Open vSwitch settings, passed to M(overlay.ovn.chassis). Omitted settings keep their current
            values.
          - If you set this variable for both a host and its group, the host's dictionary replaces the group's. To use both, merge them with
            the C(combine) filter in the inventory.
        type: dict
        options:
          remote_probe_interval:
            description:
              - Inactivity probe interval of the southbound database connection, in milliseconds. Use at least V(1000), or V(0) to disable
                probes.
              - The OVN default is V(5000). Use a higher value, such as V(60000), with busy servers or many chassis.
              - If a gateway crashes together with a database server, the failover can take twice this interval.
            type: int
          openflow_probe_interval:
            description:
              - Inactivity probe interval of the OpenFlow connection to the integration bridge, in seconds. Use at least V(5), or V(0) to
                disable probes.
              - Releases after OVN 23.09 ignore this setting.
            type: int
          monitor_all:
            description:
              - Whether ovn-controller monitors the whole southbound database, which uses more memory on the chassis but reduces the load on
                the server.
              - The OVN default is V(false). Prefer V(true) if most hosts have instances in most networks.
            type: bool
          match_northd_version:
            description:
              - Whether ovn-controller stops processing database changes while its version differs from that of ovn-northd. This protects
                against upgrades in the wrong order.
              - The OVN default is V(false).
            type: bool
          bridge_remote:
            description:
              - OpenFlow management socket through which ovn-controller connects to the integration bridge. The OVN default is
                C(unix:BRIDGE.mgmt) in the Open vSwitch run directory.
              - Requires OVN 24.09 or later.
            type: str
          bridge_remote_probe_interval:
            description:
              - Inactivity probe interval of the OpenFlow connection to the integration bridge, in milliseconds. The OVN default is V(0),
                which disables probes.
              - Requires OVN 24.09 or later.
            type: int
          encap_ip_default:
            description:
              - Default tunnel address of a chassis that has several addresses in C(ovn_encap_ip). An empty string lets OVN choose.
              - Requires OVN 24.09 or later.
            type: str
          encap_csum:
            description:
              - Whether other chassis add checksums to the tunnel packets that they send to this chassis. The OVN default is V(true).
            type: bool
          encap_tos:
            description:
              - Type of service (ToS) of tunnel packets. Use V(0) to V(255), V(inherit) to copy the value from the inner packet, or V(none),
                the OVN default.
            type: str
          encap_df_default:
            description:
              - Whether to set the Don't Fragment (DF) bit on tunnel packets. The Open vSwitch default is V(true).
              - Requires OVN 22.09 or later.
            type: bool
          set_local_ip:
            description:
              - Whether tunnels use C(ovn_encap_ip) as their source address regardless of the host's routing table.
              - Releases after OVN 24.03 always set the source address.
            type: bool
          enable_flow_based_tunnels:
            description:
              - Whether to use one shared tunnel port per encapsulation type instead of one per remote chassis. This feature is experimental
                and has no BFD, so gateway failover does not work. The OVN default is V(false).
              - Requires OVN 26.03 or later.
            type: bool
          transport_zones:
            description:
              - Transport zones of the chassis. Tunnels are created only between chassis that share a zone. With an empty list, the chassis
                is in the default zone, together with all other chassis that have no zones.
            type: list
            elements: str
          is_interconn:
            description:
              - Whether the chassis is an interconnection gateway between OVN deployments. The OVN default is V(false).
            type: bool
          bridge_mappings:
            description:
              - Mapping of physical network names to Open vSwitch bridges. The entries are merged with those already on the host.
            type: dict
          chassis_mac_mappings:
            description:
              - Mapping of physical network names to the MAC address that this chassis uses on each network. The entries are merged with
                those already on the host.
            type: dict
          cms_options:
            description:
              - Chassis options for a cloud management system (C(ovn-cms-options)). The entries are merged with those already on the host.
              - Use V(true) for a flag that has no value, such as C(enable-chassis-as-gw).
            type: dict
          enable_lflow_cache:
            description:
              - Whether ovn-controller uses its logical flow cache. The OVN default is V(true).
            type: bool
          limit_lflow_cache:
            description:
              - Maximum number of entries in the logical flow cache. By default, OVN sets no limit.
            type: int
          memlimit_lflow_cache_kb:
            description:
              - Maximum size of the logical flow cache, in KB. By default, OVN sets no limit.
            type: int
          trim_limit_lflow_cache:
            description:
              - Minimum number of entries that the logical flow cache must have held before ovn-controller releases its unused memory. The
                OVN default is V(10000).
            type: int
          trim_wmark_perc_lflow_cache:
            description:
              - Threshold for releasing unused memory, from V(0) to V(100). ovn-controller releases memory when the logical flow cache
                shrinks below this percentage of its peak size. The OVN default is V(50).
            type: int
          trim_timeout_ms:
            description:
              - Idle time in milliseconds after which ovn-controller releases unused memory, regardless of the cache size. The OVN default
                is V(30000).
            type: int
          ofctrl_wait_before_clear:
            description:
              - Time in milliseconds that ovn-controller waits after a restart before it clears the existing OpenFlow flows. The OVN default
                is V(0).
              - Releases after OVN 25.03 ignore this setting and keep the old flows until the new flows are ready.
            type: int
          garp_max_timeout_sec:
            description:
              - Maximum interval in seconds between gratuitous ARP announcements on physical networks. With V(0), the OVN default, only a
                few initial announcements are sent. With another value they repeat indefinitely, so a gateway that has lost the databases
                continues to attract traffic after its evacuation.
              - Requires OVN 23.09 or later.
            type: int
          arp_nd_max_timeout_sec:
            description:
              - Maximum interval in seconds between the ARP or neighbor discovery requests that resolve the MAC address of an ECMP next hop.
                With V(0), the OVN default, requests are sent continuously.
              - Requires OVN 25.03 or later.
            type: int
          ct_zone_range:
            description:
              - Range of connection tracking zones that ovn-controller may use, as C(MIN-MAX) with values from V(1) to V(65535). By default,
                OVN uses all zones.
              - Requires OVN 24.09 or later.
            type: str
          dynamic_routing_port_mapping:
            description:
              - Host interfaces on which OVN learns dynamic routes. Each key is the C(dynamic-routing-port-name) of a router port, and each
                value is an interface name. The entries are merged with those already on the host.
              - Requires OVN 25.03 or later.
            type: dict
          cleanup_on_exit:
            description:
              - Whether ovn-controller deletes its chassis from the southbound database when it exits. The OVN default is V(true).
              - Requires OVN 25.09 or later.
            type: bool
          evpn_vxlan_ports:
            description:
              - UDP ports of the EVPN VXLAN tunnels.
              - Requires OVN 25.09 or later.
            type: list
            elements: str
          evpn_local_ip:
            description:
              - Source IP addresses of the EVPN tunnels. Write each item as C(ADDRESS), or as C(VNI-ADDRESS) to use the address only for
                that VXLAN network identifier (VNI).
              - Requires OVN 25.09 or later. More than one address requires OVN 26.03 or later.
            type: list
            elements: str
          hw_offload:
            description:
              - Whether Open vSwitch offloads flows to network adapters that support it (C(other_config:hw-offload)). The Open vSwitch
                default is V(false).
              - A change takes effect after you restart ovs-vswitchd. The role does not restart it, because a restart interrupts traffic.
            type: bool
          vlan_limit:
            description:
              - Maximum number of VLAN tags that Open vSwitch matches in a packet (C(other_config:vlan-limit)). V(0) selects the supported
                maximum and is required for QinQ. ovn-controller sets V(0) when it starts.
            type: int
          external_ids:
            description:
              - Additional C(external_ids) keys of the host's C(Open_vSwitch) record. Unlisted keys are kept, and a key with a null value is
                deleted. You can also use a null value to delete a key that is normally set through another option.
              - On OVN 23.03 or later, a key that ends in the chassis name overrides the plain key, for hosts that run several
                ovn-controller processes. For example, C(ovn-encap-ip-host1) overrides C(ovn-encap-ip). The role warns if such a key
                overrides an option that you set.
            type: dict
          other_config:
            description:
              - Additional C(other_config) keys of the host's C(Open_vSwitch) record. Unlisted keys are kept, and a key with a null value is
                deleted.
            type: dict
          replace:
            description:
              - Whether dictionary settings, such as C(bridge_mappings), replace the existing entries instead of being merged with them.
            type: bool
      ovn_ovs_bridges:
        description:
          - Open vSwitch bridges to create on the chassis, in addition to the integration and uplink bridges. Each item is passed to
            M(overlay.ovn.ovs_bridge).
          - The bridges are kept even when the role runs with O(ovn_state=absent), because other software may have ports on them.
        type: list
        elements: dict
        options:
          name:
            description:
              - Name of the bridge, at most 15 characters.
            type: str
            required: true
          datapath_type:
            description:
              - Datapath type of the bridge, V(system) for the kernel or V(netdev) for userspace. An empty string means V(system).
            type: str
            choices:
              - ''
              - system
              - netdev
          fail_mode:
            description:
              - Behavior of the bridge without an OpenFlow controller. V(standalone) acts as a learning switch, and V(secure) drops packets
                that match no flow.
            type: str
            choices:
              - standalone
              - secure
          mcast_snooping_enable:
            description:
              - Whether to enable multicast snooping, which forwards multicast traffic only to subscribed ports.
            type: bool
          stp_enable:
            description:
              - Whether to enable the Spanning Tree Protocol (STP) on the bridge.
            type: bool
          rstp_enable:
            description:
              - Whether to enable the Rapid Spanning Tree Protocol (RSTP) on the bridge.
            type: bool
          protocols:
            description:
              - OpenFlow versions to enable on the bridge, such as V(OpenFlow15).
            type: list
            elements: str
          unset:
            description:
              - Names of options to reset to their Open vSwitch defaults. An option that is merely omitted keeps its current value.
            type: list
            elements: str
            choices:
              - datapath_type
              - fail_mode
              - protocols
          other_config:
            description:
              - Settings in the C(other_config) column of the bridge, such as V(hwaddr) or V(disable-in-band).
              - Unlisted keys are kept, and a key with a null value is deleted.
            type: dict
          external_ids:
            description:
              - Custom key-value metadata to store in the C(external_ids) column.
              - Unlisted keys are kept, and a key with a null value is deleted.
            type: dict
          state:
            description:
              - Whether the bridge should exist.
            type: str
            choices:
              - present
              - absent
      ovn_ovs_bonds:
        description:
          - Open vSwitch bonds to create on the chassis. Each item is passed to M(overlay.ovn.ovs_bond).
          - The bonds are deleted when the role runs with O(ovn_state=absent). Deleting a bond that carries the Ansible connection makes the
            host unreachable.
        type: list
        elements: dict
        options:
          name:
            description:
              - Name of the bond, at most 15 characters. No Linux interface with this name is created.
            type: str
            required: true
          bridge:
            description:
              - Bridge that contains the bond. Required with C(state=present).
              - With C(state=absent), the bond is deleted only if it is on this bridge.
            type: str
          interfaces:
            description:
              - Member interfaces of the bond, at least two. Required with C(state=present).
            type: list
            elements: str
          interface_type:
            description:
              - Open vSwitch interface type of all bond members, such as V(dpdk). By default, the members are Linux interfaces that must
                already exist.
            type: str
          interface_options:
            description:
              - Open vSwitch interface options for the members of the bond. Each key is the name of a member and each value is a dictionary
                of its options, for example V({"dpdk0":{"dpdk-devargs":"0000:04:00.0"}}). A PCI address cannot be used as a member name.
              - Unlisted keys are kept, and a key with a null value is deleted.
            type: dict
          mtu_request:
            description:
              - MTU that Open vSwitch sets on every member of the bond.
            type: int
            version_added: 0.5.0
          bond_mode:
            description:
              - Load balancing mode of the bond. V(active-backup) sends all traffic through one member. V(balance-slb) balances by source
                MAC address and VLAN. V(balance-tcp) balances by flow and requires LACP on the switch.
              - The Open vSwitch default is V(active-backup).
            type: str
            choices:
              - active-backup
              - balance-slb
              - balance-tcp
          lacp:
            description:
              - LACP mode of the bond. V(active) initiates negotiation with the switch, and V(passive) only responds. The Open vSwitch
                default is V(off).
              - If LACP negotiation fails, the bond carries no traffic unless C(lacp-fallback-ab) is V(true) in C(other_config).
            type: str
            choices:
              - active
              - passive
              - 'off'
          bond_updelay:
            description:
              - Time in milliseconds that a bond member must be up before it is enabled. The Open vSwitch default is V(0).
            type: int
          bond_downdelay:
            description:
              - Time in milliseconds that a bond member must be down before it is disabled. The Open vSwitch default is V(0).
            type: int
          tag:
            description:
              - VLAN ID of the bond when it is an access port.
            type: int
          trunks:
            description:
              - VLAN IDs that the bond carries as a trunk port, or ranges such as V(128-138). An empty list allows all VLANs.
            type: list
            elements: raw
          vlan_mode:
            description:
              - VLAN tagging mode of the bond. By default, Open vSwitch derives the mode from C(tag) and C(trunks).
            type: str
            choices:
              - access
              - dot1q-tunnel
              - native-tagged
              - native-untagged
              - trunk
          unset:
            description:
              - Names of options to reset to their Open vSwitch defaults. An option that is merely omitted keeps its current value.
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
              - mtu_request
          other_config:
            description:
              - Settings in the C(other_config) column of the bond, such as V(lacp-time), V(lacp-fallback-ab) or V(bond-rebalance-interval).
              - Unlisted keys are kept, and a key with a null value is deleted.
            type: dict
          external_ids:
            description:
              - Custom key-value metadata to store in the C(external_ids) column.
              - Unlisted keys are kept, and a key with a null value is deleted.
            type: dict
          state:
            description:
              - Whether the bond should exist.
            type: str
            choices:
              - present
              - absent
      ovn_ovs_patches:
        description:
          - Pairs of patch ports that connect Open vSwitch bridges on the chassis. Each item is passed to M(overlay.ovn.ovs_patch).
          - The patch ports are deleted when the role runs with O(ovn_state=absent).
        type: list
        elements: dict
        options:
          name:
            description:
              - Name of the patch port to create on the bridge named in C(bridge).
            type: str
            required: true
          bridge:
            description:
              - Name of the first of the two bridges that the patch ports connect. With C(state=absent), the port C(name) is deleted only if
                it is on this bridge.
            type: str
            required: true
          peer:
            description:
              - Name of the patch port to create on the bridge named in C(peer_bridge).
            type: str
            required: true
          peer_bridge:
            description:
              - Name of the second of the two bridges that the patch ports connect. With C(state=absent), the port C(peer) is deleted only
                if it is on this bridge.
            type: str
            required: true
          state:
            description:
              - Whether the pair of patch ports should exist.
            type: str
            choices:
              - present
              - absent
      ovn_ovs_managers:
        description:
          - OVSDB manager connections, which give remote clients access to the host's Open vSwitch database. Each item is passed to
            M(overlay.ovn.ovs_manager).
          - The managers are deleted when the role runs with O(ovn_state=absent).
        type: list
        elements: dict
        options:
          target:
            description:
              - Connection target of the OVSDB manager. Write IPv6 addresses in brackets.
              - To listen, use V(ptcp:[PORT][:ADDRESS]), or V(pssl:[PORT][:ADDRESS]) for TLS. The default is port V(6640) on all IPv4
                addresses. The address V([::]) listens on all IPv4 and IPv6 addresses.
              - To connect to a remote manager, use V(tcp:HOST[:PORT]) or V(ssl:HOST[:PORT]).
            type: str
            required: true
          connection_mode:
            description:
              - Whether the manager connection passes through the Open vSwitch bridges (V(in-band)) or a separate network (V(out-of-band)).
            type: str
            choices:
              - in-band
              - out-of-band
          inactivity_probe:
            description:
              - Idle time in milliseconds before an inactivity probe is sent on the manager connection. V(0) disables probes. The Open
                vSwitch default is 5 seconds.
            type: int
          max_backoff:
            description:
              - Maximum time in milliseconds between attempts to connect to the manager, at least V(1000). The Open vSwitch default is 8
                seconds.
            type: int
          other_config:
            description:
              - Settings in the C(other_config) column of the manager. The key V(dscp) sets the DSCP value of its packets, V(0) to V(63).
              - Unlisted keys are kept, and a key with a null value is deleted.
            type: dict
          external_ids:
            description:
              - Custom key-value metadata to store in the C(external_ids) column.
              - Unlisted keys are kept, and a key with a null value is deleted.
            type: dict
          state:
            description:
              - Whether the manager connection should exist.
            type: str
            choices:
              - present
              - absent
      ovn_ovs_ssl:
        description:
          - Your own TLS key and certificates for Open vSwitch and ovn-controller, passed to M(overlay.ovn.ovs_ssl). The files must exist on
            the host.
          - To use your own files, also set O(ovn_tls=false). This stops the chassis from using the certificates generated by the
            P(overlay.ovn.pki#role) role.
          - With O(ovn_state=absent), the TLS configuration is deleted but the files are kept.
        type: dict
        options:
          private_key:
            description:
              - Path to the PEM private key on the host. Required when TLS is first configured.
            type: path
          certificate:
            description:
              - Path to the PEM certificate on the host. Required when TLS is first configured.
            type: path
          ca_cert:
            description:
              - Path to the PEM CA certificate that is used to verify peers. Required when TLS is first configured.
            type: path
          bootstrap_ca_cert:
            description:
              - Whether Open vSwitch obtains the CA certificate from the first TLS peer that it connects to, if the file C(ca_cert) does not
                exist. That peer is trusted without verification.
            type: bool
          external_ids:
            description:
              - Custom key-value metadata to store in the C(external_ids) column.
              - Unlisted keys are kept, and a key with a null value is deleted.
            type: dict
      ovn_tls:
        description:
          - Whether connections to the OVN databases use TLS, with certificates from the P(overlay.ovn.pki#role) role.
          - Without TLS, anyone who can reach the database ports controls the networks.
          - If this variable is not set, a new deployment uses TLS. The C(site) playbook and the C(central) role then reject a deployment
            that uses plain TCP.
        type: bool
        default: true
      ovn_wait_timeout:
        description:
          - Maximum time in seconds to wait for the chassis to register in the southbound database.
        type: int
        default: 60
      ovn_distribution:
        description:
          - Distribution family that determines the package names, service names and file paths on a host. By default, the family is
            detected from the host's facts.
        type: str
        choices: [Debian, RedHat, Fedora, Suse]
      ovn_manage_packages:
        description:
          - Whether the role installs packages on the host. With V(false), the required packages must already be installed.
        type: bool
        default: true
      ovn_pypi_libraries:
        description:
          - With V(true), the role installs ovsdbapp and pyroute2 from PyPI into C(/usr/local/lib/overlay-ovn/python), instead of the
            distribution's packages. Only this collection's modules use that directory. To update the libraries, delete it.
          - V(false) deletes the directory. If the variable is not set, an existing directory is kept and used.
          - The variable has no effect with O(ovn_manage_packages=false).
        type: bool
        version_added: 0.3.0
      ovn_manage_services:
        description:
          - Whether the role starts and stops the Open vSwitch and OVN services on the host. Set it to V(false) if another tool manages
            these services.
          - With V(false), the role does not reconfigure the OVN databases. The C(chassis) role still writes its settings to
            Open vSwitch, but does not delete them when you remove the chassis.
        type: bool
        default: true
      ovn_service_user:
        description:
          - User account that the OVN daemons run as. Defaults to V(root) on the Debian family and V(openvswitch) on other distributions.
        type: str
      ovn_ovs_connection:
        description:
          - Socket addresses used to connect to the host's local Open vSwitch database.
        type: list
        elements: str
        default: ["unix:/var/run/openvswitch/db.sock"]
      ovn_chassis_packages:
        description:
          - Packages to install on a chassis host. List the package that contains ovn-controller first. The default depends on
            O(ovn_distribution).
        type: list
        elements: str
      ovn_ovs_service:
        description:
          - Name of the systemd service that runs Open vSwitch. The default depends on O(ovn_distribution).
        type: str
      ovn_controller_service:
        description:
          - Name of the systemd service that runs ovn-controller. The default depends on O(ovn_distribution).
        type: str
      ovn_state:
        description:
          - Whether the role creates its configuration (V(present)) or deletes it (V(absent)).
          - Set this variable only for a single run, never in the inventory.
        type: str
        choices:
          - present
          - absent
        default: present
  preflight:
    short_description: (internal) Validate the system IDs and tunnel addresses of the chassis
    description:
      - Checks that each chassis in the inventory has a unique system ID and tunnel address. No changes are made.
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
