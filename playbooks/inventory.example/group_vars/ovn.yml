# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# SSH user and privilege escalation. The roles require root privileges: set ansible_become or pass --become.
# ansible_user: admin
# ansible_become: true

# Run each module with one SSH call instead of six. Remove this if sudo has requiretty.
ansible_pipelining: true
# No warning about the discovered Python interpreter.
ansible_python_interpreter: auto_silent

# ovn-controller settings for all chassis. A host variable replaces the whole dictionary. Omitted settings are not changed.
# ovn_chassis_settings:
#   monitor_all: true
#   hw_offload: true
# Additional Open vSwitch bridges and bonds, which are created before the uplinks.
# ovn_ovs_bridges: [{name: br-ex}]
# ovn_ovs_bonds:
#   - {name: bond0, bridge: br-ex, interfaces: [eth1, eth2], bond_mode: active-backup}

# Uplinks connect OVN networks to external networks. The keys are LXD's options with underscores: ipv4.gateway becomes ipv4_gateway.
ovn_uplinks:
  - name: UPLINK
    type: physical
    # A dedicated interface without an IP address on the gateway hosts, or an existing bridge, which keeps its configuration.
    parent: eth1
    # vlan: 100
    ipv4_gateway: 198.18.1.1/24
    ipv4_ovn_ranges: [198.18.1.100-198.18.1.199]
    ipv6_gateway: fd42:18:1::1/64
    ipv6_ovn_ranges: ["fd42:18:1::100-fd42:18:1::1ff"]
    # DNS servers for the instances. Defaults to the gateway addresses of the uplink.
    # dns_nameservers: [198.18.1.1, "fd42:18:1::1"]
    # Subnets that are routed to the uplink, for external addresses of forwards and load balancers and for networks without NAT.
    ipv4_routes: [198.18.2.0/24]
    # ovn_ingress_mode: routed

ovn_networks:
  - name: net1
    network: UPLINK
    ipv4_address: 10.10.1.1/24
    ipv4_nat: true
    ipv6_address: fd42:10:1::1/64
    ipv6_nat: true
    # Gateway failover order: the first chassis that is up is active. By default, networks are spread across the gateways.
    # chassis_order: [host2, host1]
    # MTU of the network. By default, it is derived from the MTU of the tunnel interfaces minus the encapsulation overhead.
    # bridge_mtu: 1442
    # dns_domain: ovn
    # ipv4_dhcp_ranges: [10.10.1.100-10.10.1.200]
  # A network without addresses gets automatically chosen subnets and NAT.
  # - name: net2
  #   network: UPLINK
  # A network without an uplink has no external connectivity.
  - name: quiet
    ipv4_address: 10.10.9.1/24
    ipv6_address: none

# ACLs are firewall rules for NICs. Apply an ACL to a network or NIC with security_acls: [web].
ovn_network_acls:
  - name: web
    ingress:
      - {action: allow, protocol: tcp, destination_port: "80,443"}
      - {action: allow, source: $admins}
    egress:
      - {action: allow, destination: "@external"}
ovn_network_address_sets:
  - {name: admins, addresses: [198.18.9.0/24]}
# Forwards (floating IPs) and load balancers expose instances on an address that is routed to the uplink or belongs to the network.
ovn_network_forwards:
  - {network: net1, listen_address: 198.18.2.10, target_address: 10.10.1.20}
ovn_network_load_balancers:
  - network: net1
    listen_address: 198.18.2.20
    backends:
      - {name: c1, target_address: 10.10.1.21, target_port: ["80"]}
      - {name: c2, target_address: 10.10.1.22, target_port: ["80"]}
    ports:
      - {protocol: tcp, listen_port: "80", target_backend: [c1, c2]}
# A peering routes traffic directly between two networks, bypassing the uplink.
ovn_network_peers:
  - {network: net1, target_network: quiet}
# To delete any resource above, add state: absent to it. An uplink can be deleted only when no network uses it.

# An instance is an existing network namespace (container) or a virtual machine. Changing its host moves its NICs.
# For Docker and Podman, see ovn_container_pools in docs/docsite/rst/guide_containers.rst.
# For LXC, Incus, systemd-nspawn and libvirt, see docs/docsite/rst/guide_instances.rst and guide_virtual_machines.rst.
ovn_instances:
  - name: c1
    host: host1
    nics:
      - {name: eth0, network: net1, netns: c1, ipv4_address: 10.10.1.21}
  - name: c2
    host: host2
    nics:
      - name: eth0
        network: net1
        netns: c2
        ipv4_address: 10.10.1.22
        # hwaddr: "00:16:3e:00:00:02"
        # Virtual IP addresses that several NICs may hold, for example with keepalived.
        # shared_addresses: [10.10.1.250]
        # A NIC can use only its own addresses. Lift that for an instance that routes or serves DHCP.
        # port_security: false
  # The target of the forward above. Its ACL admits only web traffic.
  - name: web1
    host: host3
    nics:
      - {network: net1, netns: web1, configure_netns: true, ipv4_address: 10.10.1.20, security_acls: [web]}
  # A virtual machine whose hypervisor opens the TAP device by name (QEMU: -netdev tap,ifname=tap-vm1,script=no,downscript=no):
  # - {name: vm1, host: host3, nics: [{network: net1, type: tap, host_name: tap-vm1, tap_user: libvirt-qemu}]}
  # Delete the NICs of an instance:
  # - {name: old, host: host3, state: absent, nics: [{network: net1, netns: old}]}

# Reachability tests between instances, networks, ACLs, addresses and "outside". The site playbook rejects a change that would
# break an expectation, and fails at the end if one is not met.
# ovn_expectations:
#   - {from: c1, to: c2}
#   - {from: outside, to: 198.18.2.10, port: 80}
#   - {from: quiet, to: outside, reachable: false}

# For maintenance, run playbooks/evacuate.yml -e ovn_hosts=host2, and afterwards return_to_service.yml.
# Whether an evacuation also detaches instance NICs and stops ovn-controller (stop) or not (keep, the default):
# ovn_evacuate_nics: stop
# ovn_evacuate_services: stop
# HA chassis groups and router ports that this collection did not create, from which an evacuated host is also removed:
# ovn_evacuate_ha_chassis_groups: [other]
# ovn_evacuate_router_ports: [r0-uplink]
