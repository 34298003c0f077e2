# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Keep masqueraded traffic from the tunnel and database ports of OVN hosts
    version_added: 0.4.0
    description:
      - Loads nftables rules that prevent instances, containers and VMs behind a NAT bridge from passing for an OVN host.
      - The C(site) playbook and the P(overlay.ovn.chassis#role) role apply this role by default. Run it on all central hosts and chassis in
        one play, because each host's rules list the addresses of the others.
    author:
      - overlay.ovn contributors
    examples: |
      - name: Protect the databases and tunnels from instances
        hosts: ovn_central:ovn_chassis
        vars:
          ovn_underlay_firewall: true
        roles:
          - overlay.ovn.underlay_firewall
    options:
      ovn_underlay_firewall:
        description:
          - Whether the C(site) playbook and the P(overlay.ovn.chassis#role) role install the rules. V(false) removes them.
          - The default is V(true), except on a host that sets C(ovn_manage_services) to V(false) and has no managed bridge.
          - A host that cannot install nftables fails only if you set V(true) yourself. Otherwise, it gets a warning.
        type: bool
      ovn_underlay_firewall_hosts:
        description:
          - IP addresses and subnets to treat as OVN hosts, besides those that the role finds. Examples are a database relay, and a public
            address that a cloud provider translates to a host's address.
          - These addresses are protected as destinations and trusted as sources, so they must not include the subnet of a NAT bridge.
        type: list
        elements: str
        default: []
      ovn_underlay_firewall_clients:
        description:
          - IP addresses and subnets behind a bridge of this host that may connect to the database and cluster ports.
          - The uplink address of an OVN router admits all instances that the router translates.
        type: list
        elements: str
        default: []
      ovn_underlay_firewall_bridges:
        description:
          - Your own NAT bridges. Machines on them can then neither forge the address of an OVN host nor reach the protected ports of this
            host. Their masqueraded traffic is filtered even without this setting.
          - Managed bridges and the default bridge names of Docker, Podman, libvirt, LXC, LXD and Incus need no entry.
        type: list
        elements: str
        default: []
      ovn_state:
        description:
          - With V(absent), the rules are removed.
        type: str
        choices: [present, absent]
        default: present
