# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# No entry main: all roles depend on this one, and each host would be asked for its arguments, which are none, in each play.
argument_specs:
  evacuated:
    short_description: (internal) Find the evacuated hosts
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
          - Defaults to C(ansible_host) if that is an IP address of the host, otherwise to the host's default IPv4 address.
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
  settings:
    short_description: (internal) Validate the variables that several roles share
    version_added: 0.2.0
    description:
      - Checks the types of these variables without contacting a host. The roles that use a variable describe its effects.
    author:
      - overlay.ovn contributors
    options:
      ovn_clients_group:
        description:
          - Name of the inventory group whose hosts receive a client certificate for the northbound database.
        type: str
        default: ovn_clients
      ovn_dns_group:
        description:
          - Name of the inventory group of the DNS servers, which need a client certificate to read the northbound database.
        type: str
        default: ovn_dns
      ovn_manage_packages:
        description:
          - Whether the roles install packages on the host.
        type: bool
        default: true
      ovn_manage_services:
        description:
          - Whether the roles start and stop the Open vSwitch and OVN services on the host.
        type: bool
        default: true
      ovn_bridge_datapath_type:
        description:
          - Datapath type of the Open vSwitch bridges, V(system) for the kernel or V(netdev) for userspace.
        type: str
        default: ''
      ovn_central_backup_dir:
        description:
          - Directory on each central host that holds the database backups.
        type: str
        default: /var/backups/ovn
      ovn_central_force:
        description:
          - Whether to change the address or protocol of the databases even if this disconnects chassis that are not part of the run.
        type: bool
        default: false
      ovn_deployment_force:
        description:
          - Whether to change a host even if it is a chassis or central host of another OVN deployment. Can be set per host.
          - If set for all hosts, the playbooks also accept an inventory that lacks all chassis or all gateways of the databases.
        type: bool
        default: false
        version_added: 0.3.0
      ovn_allow_downgrade:
        description:
          - Whether to change a site although a later release of the collection stored its networks in a newer format. This reverts
            that release's changes, including security fixes.
        type: bool
        default: false
        version_added: 0.4.0
      ovn_pki_folder:
        description:
          - Directory on the CA host that stores the certificate authorities.
        type: path
        default: /etc/overlay-ovn/authorities
      ovn_wait:
        description:
          - What the roles wait for after they change the northbound database.
        type: str
        default: sb
  select_hosts:
    short_description: (internal) Select the hosts listed in ovn_hosts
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
    short_description: (internal) Alias of the select_hosts entry point
    description:
      - Adds the hosts listed in C(ovn_hosts) to the in-memory inventory group C(ovn_chosen). This is an alias of the C(select_hosts) entry
        point, kept for existing playbooks.
    author:
      - overlay.ovn contributors
    options:
      ovn_hosts: *hosts
      ovn_chassis_group: *chassis_group
  preflight:
    short_description: (internal) Alias of the preflight role
    description:
      - Validates the inventory variables by running the P(overlay.ovn.preflight#role) role, whose documentation describes them in full.
        This entry point is kept for existing playbooks.
    author:
      - overlay.ovn contributors
    options:
      ovn_chassis_group:
        description: &see This option is described in the documentation of the P(overlay.ovn.preflight#role) role.
        type: str
        default: ovn_chassis
      ovn_gateways_group:
        description: *see
        type: str
        default: ovn_gateways
      ovn_uplinks:
        description: *see
        type: raw
        default: []
        options:
          name:
            description: *see
            type: str
            required: true
          type:
            description: *see
            type: str
            choices: [physical, bridge]
            default: physical
          parent: &str
            description: *see
            type: str
          mtu: &int
            description: *see
            type: int
          vlan: *int
          gvrp: &bool
            description: *see
            type: bool
          ipv4_address: *str
          ipv4_gateway: *str
          ipv4_gateway_hwaddr: *str
          ipv4_ovn_ranges: &list_of_str
            description: *see
            type: list
            elements: str
          ipv4_dhcp_ranges: *list_of_str
          ipv4_routes: *list_of_str
          ipv4_routes_anycast: *bool
          ipv6_address: *str
          ipv6_gateway: *str
          ipv6_gateway_hwaddr: *str
          ipv6_ovn_ranges: *list_of_str
          ipv6_dhcp_ranges: *list_of_str
          ipv6_routes: *list_of_str
          ipv6_routes_anycast: *bool
          dns_nameservers: *list_of_str
          ovn_ingress_mode:
            description: *see
            type: str
            choices: [l2proxy, routed]
            default: l2proxy
          user: &dict
            description: *see
            type: dict
          state:
            description: *see
            type: str
            choices: [present, absent]
            default: present
          description: *str
          managed: *bool
          bridge_driver:
            description: *see
            type: str
            choices: [native, openvswitch]
          bridge_hwaddr: *str
          bridge_mtu: *int
          ipv4_nat: *bool
          ipv4_nat_address: *str
          ipv4_routing: *bool
          ipv4_dhcp: *bool
          ipv4_dhcp_expiry: *str
          ipv6_nat: *bool
          ipv6_nat_address: *str
          ipv6_routing: *bool
          ipv6_dhcp: *bool
          ipv6_dhcp_expiry: *str
          ipv4_dhcp_gateway: *str
          ipv6_dhcp_stateful: *bool
          dns_domain: *str
          dns_mode:
            description: *see
            type: str
            choices: [managed, dynamic, none]
          dns_search: *list_of_str
          raw_dnsmasq: *str
          vlan_tagged: *list_of_str
          shared_switch: *bool
          ipv4_subnet: *str
          ipv6_subnet: *str
      ovn_networks:
        description: *see
        type: raw
        default: []
        options:
          name:
            description: *see
            type: str
            required: true
          base_name: *str
          renamed_from: *str
          flavor:
            description: *see
            type: str
            choices: [lxd, incus]
            default: lxd
          network:
            description: *see
            type: str
            default: none
          chassis_order: *list_of_str
          bridge_hwaddr: *str
          bridge_mtu: *int
          encap_mtu: *int
          encap_ip: *str
          bridge_external_interfaces:
            description: *see
            type: list
            elements: dict
            options:
              chassis:
                description: *see
                type: str
                required: true
              name:
                description: *see
                type: str
                required: true
              parent: *str
              vlan: *int
          bridge_multicast_snooping: *bool
          bridge_multicast_relay: *bool
          dns_domain: *str
          dns_search: *list_of_str
          dns_nameservers: *list_of_str
          dns_mode:
            description: *see
            type: str
            choices: [managed, none]
            default: managed
          dns_zone_forward: *list_of_str
          dns_zone_reverse_ipv4: *str
          dns_zone_reverse_ipv6: *str
          ipv4_address: *str
          ipv4_dhcp:
            description: *see
            type: bool
            default: true
          ipv4_dhcp_expiry: *str
          ipv4_dhcp_gateway: *str
          ipv4_dhcp_ranges: *list_of_str
          ipv4_dhcp_routes: *list_of_str
          ipv4_l3only:
            description: *see
            type: bool
            default: false
          ipv4_nat: *bool
          ipv4_nat_address: *str
          ipv6_address: *str
          ipv6_dhcp:
            description: *see
            type: bool
            default: true
          ipv6_dhcp_stateful:
            description: *see
            type: bool
            default: false
          ipv6_l3only:
            description: *see
            type: bool
            default: false
          ipv6_nat: *bool
          ipv6_nat_address: *str
          ipv6_ra:
            description: *see
            type: bool
            default: true
          l2proxy:
            description: *see
            type: str
            choices: [dnat_and_snat, arp_proxy]
          security_acls: *list_of_str
          security_acls_default_ingress_action:
            description: *see
            type: str
            choices: [allow, reject, drop]
          security_acls_default_ingress_logged: *bool
          security_acls_default_egress_action:
            description: *see
            type: str
            choices: [allow, reject, drop]
          security_acls_default_egress_logged: *bool
          tunnels:
            description: *see
            type: list
            elements: dict
            options:
              name:
                description: *see
                type: str
                required: true
              protocol:
                description: *see
                type: str
                required: true
                choices: [gre, vxlan]
              chassis: *str
              local: *str
              remote: *list_of_str
              port: *int
              id: *int
              group: *str
              interface: *str
              ttl: *int
          user: *dict
          volatile_bridge_hwaddr: *str
          volatile_network_ipv4_address: *str
          volatile_network_ipv6_address: *str
          state:
            description: *see
            type: str
            choices: [present, absent]
            default: present
          description: *str
          security_acls_default_log_rate_limit: *int
          encap_ipsec: *bool
          port_security: *bool
          dns_ipv4_mapped: *bool
          ipv4_dhcp_options: *dict
          ipv4_nat_routes: *bool
          ipv6_dhcp_options: *dict
          ipv6_nat_routes: *bool
          provider: *str
      ovn_instances:
        description: *see
        type: raw
        default: []
        options:
          name:
            description: *see
            type: str
            required: true
          id: *str
          host:
            description: *see
            type: raw
            required: true
          migrate_to: *str
          state:
            description: *see
            type: str
            choices: [present, absent]
            default: present
          nics:
            description: *see
            type: list
            elements: dict
            required: true
            options:
              name:
                description: *see
                type: str
                default: eth0
              network:
                description: *see
                type: str
                required: true
              type:
                description: *see
                type: str
                choices: [veth, tap, representor, link, docker, podman]
                default: veth
              compose_project: *str
              host_name: *str
              netns: *str
              persistent:
                description: *see
                type: bool
                default: false
              multi_queue:
                description: *see
                type: bool
                default: false
              tap_user: *str
              tap_group: *str
              parent: *str
              vf: *int
              enabled:
                description: *see
                type: bool
                default: true
              hwaddr: *str
              ipv4_address: *str
              ipv6_address: *str
              ipv4_address_external: *str
              ipv6_address_external: *str
              ipv4_routes: *list_of_str
              ipv6_routes: *list_of_str
              ipv4_routes_external: *list_of_str
              ipv6_routes_external: *list_of_str
              dns_domain: *str
              limits_ingress: *str
              limits_egress: *str
              limits_max: *str
              limits_priority: *int
              nested: *str
              vlan: *int
              security_acls: *list_of_str
              security_acls_default_ingress_action:
                description: *see
                type: str
                choices: [allow, reject, drop]
              security_acls_default_ingress_logged: *bool
              security_acls_default_egress_action:
                description: *see
                type: str
                choices: [allow, reject, drop]
              security_acls_default_egress_logged: *bool
              security_promiscuous:
                description: *see
                type: bool
                default: false
              user: *dict
              state:
                description: *see
                type: str
                choices: [present, absent]
                default: present
              configure_netns: *bool
              connected: *bool
              mtu: *int
              ipv4_gateway: *str
              ipv6_gateway: *str
              port_security: *bool
              shared_addresses: *list_of_str
