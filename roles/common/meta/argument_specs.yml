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
      ovn_accept_format:
        description:
          - Set to V(9) to confirm the changes of traffic that a run lists before it updates networks of an earlier release, or takes
            networks over from LXD or Incus. With V(later), the run leaves networks of an earlier release unchanged.
        type: str
        version_added: 2.0.0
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
      ovn_hosts:
        description:
          - Inventory names of the chassis hosts that the playbook acts on, as a list or as a string separated by commas or newlines.
        type: raw
      ovn_chassis_group:
        description:
          - Name of the inventory group whose hosts run ovn-controller.
        type: str
        default: ovn_chassis
