# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Make OVN networks available to Docker and Podman
    version_added: 0.2.0
    description:
      - Installs the network drivers, and creates the runtime networks for pools and for the NICs of type C(docker) or C(podman) in
        C(ovn_instances). The P(overlay.ovn.instance_nic#role) role creates the NICs of both. The runtimes must already be installed.
    author:
      - overlay.ovn contributors
    examples: |
      - name: Prepare a NIC and a Docker network for a container on each host
        hosts: ovn_chassis
        vars:
          ovn_instances:
            - name: web-{{ inventory_hostname }}
              host: "{{ inventory_hostname }}"
              nics: [{network: net1, type: docker}]
        roles:
          - overlay.ovn.instance_nic
          - overlay.ovn.containers
    options:
      ovn_container_pools:
        description:
          - Blocks of addresses that any container of a host can use. Define the same list for all hosts, like C(ovn_instances).
        type: raw
        default: []
        version_added: 0.3.0
        options:
          name:
            description:
              - The name of the pool. Pools on different hosts can have the same name.
            type: str
            required: true
          host:
            description:
              - The inventory name of the chassis that runs the containers.
            type: str
            required: true
          network:
            description:
              - The network in C(ovn_networks), which needs an explicit C(ipv4_address). In a dual-stack network, each IPv4 address comes
                with an IPv6 address.
            type: str
            required: true
          type:
            description:
              - The container runtime.
            type: str
            choices: [docker, podman]
            default: docker
          ipv4_range:
            description:
              - The CIDR block of the dynamic addresses. Its first address is reserved. Docker cannot change it while the pool has
                containers, so leave room to grow.
              - The inventory's other NICs get automatic addresses from the unused part only if the rest of the network is full.
            type: str
            required: true
          size:
            description:
              - The number of dynamic addresses, at most 500. Each has a logical port and an interface on the host.
            type: int
            required: true
          runtime_network:
            description:
              - The name of the network in Docker or Podman. The default, C(0-NAME), sorts before other networks. With a name that sorts
                later, Docker before 28 can send a container's first connections through another network.
            type: str
          security_acls:
            description:
              - The ACLs of each address, in addition to those of the network. They also apply between the pool's containers.
            type: list
            elements: str
          security_acls_default_ingress_action:
            description:
              - The action for packets to a container that match no ACL rule. The default is the network's setting.
            type: str
            choices: [allow, reject, drop]
          security_acls_default_ingress_logged:
            description:
              - Whether to log packets to a container that match no ACL rule. The default is the network's setting.
            type: bool
          security_acls_default_egress_action:
            description:
              - The action for packets from a container that match no ACL rule. The default is the network's setting.
            type: str
            choices: [allow, reject, drop]
          security_acls_default_egress_logged:
            description:
              - Whether to log packets from a container that match no ACL rule. The default is the network's setting.
            type: bool
          port_security:
            description:
              - Whether to limit each container to its own MAC and IP addresses.
            type: bool
            default: true
          ipv4_gateway:
            description:
              - The IPv4 default gateway, or V(none) to leave outbound traffic to a container's other networks. The default is the network's
                gateway.
            type: str
          ipv6_gateway:
            description:
              - The IPv6 default gateway, or V(none) to leave outbound traffic to a container's other networks. The default is the network's
                gateway.
            type: str
          allow_published_ports:
            description:
              - Whether Docker containers may use C(-p) or C(ports). Connections to those ports bypass OVN.
              - By default, they may unless the pool, its network or their fixed address has ACLs or a default action that blocks.
            type: bool
          fixed_addresses:
            description:
              - Named addresses that a container selects with C(--ip), or with C(ipv4_address) in Compose. Removing an item deletes it.
            type: list
            elements: dict
            options:
              name:
                description:
                  - The instance name for DNS, C(target_instance) and expectations.
                type: str
                required: true
              ipv4_address:
                description:
                  - An address of the network outside the C(ipv4_range) of every pool.
                type: str
                required: true
              dns_names:
                description:
                  - Additional DNS names of the address, without dots.
                type: list
                elements: str
              security_acls:
                description:
                  - The ACLs that replace those of the pool.
                type: list
                elements: str
          state:
            description:
              - V(absent) deletes the pool. Its containers are disconnected, but keep running.
            type: str
            choices: [present, absent]
            default: present
      ovn_state:
        description:
          - With V(absent), the drivers and their networks are deleted. Containers are disconnected, but keep running.
        type: str
        choices: [present, absent]
        default: present
