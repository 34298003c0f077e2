# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# No entry main: all roles depend on this one, and each host would be asked for its arguments, which are none, in each play.
argument_specs:
  evacuated:
    short_description: Find the evacuated hosts
    description:
      - Sets C(__common_evacuated), the list of evacuated hosts. Use it with C(run_once).
      - In a playbook that also uses the C(preflight) entry point of this role, the variable is a boolean for each host instead.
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
          - Inventory names of the chassis hosts to select, as a list or as a string separated by commas or newlines.
        type: raw
      ovn_chassis_group: &chassis_group
        description:
          - Name of the inventory group whose hosts run ovn-controller.
        type: str
        default: ovn_chassis
  chosen:
    short_description: Alias of the select_hosts entry point
    description:
      - Former name of C(select_hosts), kept for existing playbooks.
    author:
      - overlay.ovn contributors
    options:
      ovn_hosts: *hosts
      ovn_chassis_group: *chassis_group
  preflight:
    short_description: Alias of the preflight role
    description:
      - Runs the role P(overlay.ovn.preflight#role), which documents and validates the inventory variables. Kept for existing playbooks.
    author:
      - overlay.ovn contributors
    options:
      ovn_chassis_group: {default: ovn_chassis, description: See the preflight role., type: str}
      ovn_gateways_group: {default: ovn_gateways, description: See the preflight role., type: str}
      ovn_uplinks:
        description: See the preflight role.
        type: raw
        default: []
        options:
          name: {description: See the preflight role., required: true, type: str}
          type: {choices: [physical, bridge], default: physical, description: See the preflight role., type: str}
          parent: {description: See the preflight role., type: str}
          mtu: {description: See the preflight role., type: int}
          vlan: {description: See the preflight role., type: int}
          gvrp: {description: See the preflight role., type: bool}
          ipv4_address: {description: See the preflight role., type: str}
          ipv4_gateway: {description: See the preflight role., type: str}
          ipv4_gateway_hwaddr: {description: See the preflight role., type: str}
          ipv4_ovn_ranges: {description: See the preflight role., elements: str, type: list}
          ipv4_dhcp_ranges: {description: See the preflight role., elements: str, type: list}
          ipv4_routes: {description: See the preflight role., elements: str, type: list}
          ipv4_routes_anycast: {description: See the preflight role., type: bool}
          ipv6_address: {description: See the preflight role., type: str}
          ipv6_gateway: {description: See the preflight role., type: str}
          ipv6_gateway_hwaddr: {description: See the preflight role., type: str}
          ipv6_ovn_ranges: {description: See the preflight role., elements: str, type: list}
          ipv6_dhcp_ranges: {description: See the preflight role., elements: str, type: list}
          ipv6_routes: {description: See the preflight role., elements: str, type: list}
          ipv6_routes_anycast: {description: See the preflight role., type: bool}
          dns_nameservers: {description: See the preflight role., elements: str, type: list}
          ovn_ingress_mode: {choices: [l2proxy, routed], default: l2proxy, description: See the preflight role., type: str}
          user: {description: See the preflight role., type: dict}
          state: {choices: [present, absent], default: present, description: See the preflight role., type: str}
          description: {description: See the preflight role., type: str}
      ovn_networks:
        description: See the preflight role.
        type: raw
        default: []
        options:
          name: {description: See the preflight role., required: true, type: str}
          base_name: {description: See the preflight role., type: str}
          renamed_from: {description: See the preflight role., type: str}
          flavor: {choices: [lxd, incus], default: lxd, description: See the preflight role., type: str}
          network: {default: none, description: See the preflight role., type: str}
          chassis_order: {description: See the preflight role., elements: str, type: list}
          bridge_hwaddr: {description: See the preflight role., type: str}
          bridge_mtu: {description: See the preflight role., type: int}
          encap_mtu: {description: See the preflight role., type: int}
          encap_ip: {description: See the preflight role., type: str}
          bridge_external_interfaces:
            description: See the preflight role.
            type: list
            elements: dict
            options:
              chassis: {description: See the preflight role., required: true, type: str}
              name: {description: See the preflight role., required: true, type: str}
              parent: {description: See the preflight role., type: str}
              vlan: {description: See the preflight role., type: int}
          bridge_multicast_snooping: {description: See the preflight role., type: bool}
          bridge_multicast_relay: {description: See the preflight role., type: bool}
          dns_domain: {description: See the preflight role., type: str}
          dns_search: {description: See the preflight role., elements: str, type: list}
          dns_nameservers: {description: See the preflight role., elements: str, type: list}
          dns_mode: {choices: [managed, none], default: managed, description: See the preflight role., type: str}
          dns_zone_forward: {description: See the preflight role., elements: str, type: list}
          dns_zone_reverse_ipv4: {description: See the preflight role., type: str}
          dns_zone_reverse_ipv6: {description: See the preflight role., type: str}
          ipv4_address: {description: See the preflight role., type: str}
          ipv4_dhcp: {default: true, description: See the preflight role., type: bool}
          ipv4_dhcp_expiry: {description: See the preflight role., type: str}
          ipv4_dhcp_gateway: {description: See the preflight role., type: str}
          ipv4_dhcp_ranges: {description: See the preflight role., elements: str, type: list}
          ipv4_dhcp_routes: {description: See the preflight role., elements: str, type: list}
          ipv4_l3only: {default: false, description: See the preflight role., type: bool}
          ipv4_nat: {description: See the preflight role., type: bool}
          ipv4_nat_address: {description: See the preflight role., type: str}
          ipv6_address: {description: See the preflight role., type: str}
          ipv6_dhcp: {default: true, description: See the preflight role., type: bool}
          ipv6_dhcp_stateful: {default: false, description: See the preflight role., type: bool}
          ipv6_l3only: {default: false, description: See the preflight role., type: bool}
          ipv6_nat: {description: See the preflight role., type: bool}
          ipv6_nat_address: {description: See the preflight role., type: str}
          ipv6_ra: {default: true, description: See the preflight role., type: bool}
          l2proxy: {choices: [dnat_and_snat, arp_proxy], description: See the preflight role., type: str}
          security_acls: {description: See the preflight role., elements: str, type: list}
          security_acls_default_ingress_action: {choices: [allow, reject, drop], description: See the preflight role., type: str}
          security_acls_default_ingress_logged: {description: See the preflight role., type: bool}
          security_acls_default_egress_action: {choices: [allow, reject, drop], description: See the preflight role., type: str}
          security_acls_default_egress_logged: {description: See the preflight role., type: bool}
          tunnels:
            description: See the preflight role.
            type: list
            elements: dict
            options:
              name: {description: See the preflight role., required: true, type: str}
              protocol: {choices: [gre, vxlan], description: See the preflight role., required: true, type: str}
              local: {description: See the preflight role., type: str}
              remote: {description: See the preflight role., elements: str, type: list}
              port: {description: See the preflight role., type: int}
              id: {description: See the preflight role., type: int}
              group: {description: See the preflight role., type: str}
              interface: {description: See the preflight role., type: str}
              ttl: {description: See the preflight role., type: int}
          user: {description: See the preflight role., type: dict}
          volatile_bridge_hwaddr: {description: See the preflight role., type: str}
          volatile_network_ipv4_address: {description: See the preflight role., type: str}
          volatile_network_ipv6_address: {description: See the preflight role., type: str}
          state: {choices: [present, absent], default: present, description: See the preflight role., type: str}
          description: {description: See the preflight role., type: str}
      ovn_instances:
        description: See the preflight role.
        type: raw
        default: []
        options:
          name: {description: See the preflight role., required: true, type: str}
          id: {description: See the preflight role., type: str}
          host: {description: See the preflight role., required: true, type: str}
          state: {choices: [present, absent], default: present, description: See the preflight role., type: str}
          nics:
            description: See the preflight role.
            type: list
            elements: dict
            required: true
            options:
              name: {default: eth0, description: See the preflight role., type: str}
              network: {description: See the preflight role., required: true, type: str}
              type: {choices: [veth, tap, representor, link], default: veth, description: See the preflight role., type: str}
              host_name: {description: See the preflight role., type: str}
              netns: {description: See the preflight role., type: str}
              persistent: {default: false, description: See the preflight role., type: bool}
              multi_queue: {default: false, description: See the preflight role., type: bool}
              tap_user: {description: See the preflight role., type: str}
              tap_group: {description: See the preflight role., type: str}
              parent: {description: See the preflight role., type: str}
              vf: {description: See the preflight role., type: int}
              enabled: {default: true, description: See the preflight role., type: bool}
              hwaddr: {description: See the preflight role., type: str}
              ipv4_address: {description: See the preflight role., type: str}
              ipv6_address: {description: See the preflight role., type: str}
              ipv4_address_external: {description: See the preflight role., type: str}
              ipv6_address_external: {description: See the preflight role., type: str}
              ipv4_routes: {description: See the preflight role., elements: str, type: list}
              ipv6_routes: {description: See the preflight role., elements: str, type: list}
              ipv4_routes_external: {description: See the preflight role., elements: str, type: list}
              ipv6_routes_external: {description: See the preflight role., elements: str, type: list}
              dns_domain: {description: See the preflight role., type: str}
              limits_ingress: {description: See the preflight role., type: str}
              limits_egress: {description: See the preflight role., type: str}
              limits_max: {description: See the preflight role., type: str}
              limits_priority: {description: See the preflight role., type: int}
              nested: {description: See the preflight role., type: str}
              vlan: {description: See the preflight role., type: int}
              security_acls: {description: See the preflight role., elements: str, type: list}
              security_acls_default_ingress_action: {choices: [allow, reject, drop], description: See the preflight role., type: str}
              security_acls_default_ingress_logged: {description: See the preflight role., type: bool}
              security_acls_default_egress_action: {choices: [allow, reject, drop], description: See the preflight role., type: str}
              security_acls_default_egress_logged: {description: See the preflight role., type: bool}
              security_promiscuous: {default: false, description: See the preflight role., type: bool}
              user: {description: See the preflight role., type: dict}
              state: {choices: [present, absent], default: present, description: See the preflight role., type: str}
