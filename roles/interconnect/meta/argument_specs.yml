# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Connect networks of different OVN sites
    description:
      - Deploys the interconnection databases, starts ovn-ic, and peers networks with networks of other sites.
      - Run the role on the central hosts, after the chassis and network roles. The chassis role enables the gateways.
      - Interconnection cannot be combined with C(ovn_ipsec).
      - Tasks for the interconnection database hosts are delegated, so C(--limit) does not exclude those hosts.
    author:
      - overlay.ovn contributors
    examples: |
      # Set ovn_interconnect_site in the inventory, because the chassis and network roles read it too.
      - name: Join the interconnection whose databases run in the group ovn_interconnect
        hosts: ovn_central
        roles:
          - overlay.ovn.interconnect
    options:
      ovn_interconnect_site:
        description:
          - Name of this site (OVN availability zone), which must be unique among the connected sites. Set it for the group C(all).
          - Setting the variable enables the role in the C(site) playbook. An empty string removes the site from the interconnection.
        type: str
      ovn_interconnect_peers:
        description:
          - List of peerings with networks of other sites, in the format of O(overlay.ovn.interconnect#module:peers).
        type: raw
      ovn_interconnect_group:
        description:
          - Name of the inventory group whose hosts run the interconnection databases. List the same hosts in the inventory of each site.
          - One host runs standalone databases, and several hosts form a RAFT cluster.
        type: str
        default: ovn_interconnect
      ovn_interconnect_gateways_group:
        description:
          - Name of the inventory group whose chassis carry the traffic to other sites. If the group is empty, the site's gateway hosts
            are used.
        type: str
        default: ovn_interconnect_gateways
      ovn_interconnect_address:
        description:
          - IP address on which the interconnection databases of a host listen. Set it per host.
          - Defaults to the address already in use. On a new host, it defaults to C(ovn_central_address) or C(ansible_host).
        type: str
      ovn_interconnect_northbound_connection:
        description:
          - Endpoints of an interconnection northbound database that this inventory does not manage, such as V(ssl:198.18.0.11:6645).
        type: list
        elements: str
        default: []
      ovn_interconnect_southbound_connection:
        description:
          - Endpoints of an interconnection southbound database that this inventory does not manage, such as V(ssl:198.18.0.11:6646).
        type: list
        elements: str
        default: []
      ovn_interconnect_ca_cert:
        description:
          - PEM content of the CA certificates that verify interconnection databases which this inventory does not manage.
        type: str
        default: ""
      ovn_interconnect_trusted_sites:
        description:
          - Additional sites that may use the interconnection databases. Maps each site name to the PEM content of its central CA
            certificate. To revoke a site's access, set its value to null.
          - Deleting an entry does not revoke the site's access.
        type: dict
        default: {}
      ovn_interconnect_force:
        description:
          - Whether to override the role's safety checks. Set it for a single run with C(-e).
          - With V(true), this site can replace a registered site of the same name, and the role takes over systemd units and
            interconnection databases that it did not create.
          - With V(true), you can also remove the site or rotate its certificates while interconnection database hosts are unreachable.
        type: bool
        default: false
      ovn_state:
        description:
          - Whether the site is part of the interconnection. With V(absent), the role deletes the peerings and stops ovn-ic.
        type: str
        choices: [present, absent]
        default: present
