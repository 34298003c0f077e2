# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Run OVN's databases and ovn-northd
    description:
      - Installs OVN's central packages, lets the databases listen on tcp ports 6641 (northbound) and 6642 (southbound),
        and starts them and ovn-northd. They speak TLS, with the certificates that the role P(overlay.ovn.pki#role) has given the hosts.
      - One host has databases for itself. Several hosts are one cluster, whose servers speak to each other on ports 6643 and 6644. It
        works while more than half of them do. Hosts that come to the group later join it, also where one host has stood alone so far, whose
        rows are kept.
      - Who founds the cluster and who joins it follows from the databases that are on the hosts. Where these cannot become one without a
        loss, the role says so, and changes nothing.
      - A host that goes leaves the cluster with the playbook C(central_remove), whether it answers or not. A server that is counted and
        whose host is in the group no more is refused until then.
      - Ends when both databases listen and ovn-northd is at work.
      - With O(ovn_state=absent) the services are stopped, and the databases are deleted. The packages stay.
    author:
      - overlay.ovn contributors
    options:
      ovn_central_group:
        description:
          - The inventory group of the hosts that run OVN's databases.
        type: str
        default: ovn_central
      ovn_central_address:
        description:
          - Variable of a central host. The address that its databases listen on.
          - Default is C(ansible_host) where that is an IP address, else the host's default IPv4 address.
          - A member of a cluster keeps its address.
        type: str
      ovn_central_election_timer:
        description:
          - When a cluster is made, after how many milliseconds without a word from its leader the others elect a new one. A cluster that is
            there keeps its own.
        type: int
        default: 4000
      ovn_central_inactivity_probe:
        description:
          - With TLS, after how many milliseconds of silence a database asks a client whether it is still there. A chassis that is busy for
            twice as long loses its connection.
        type: int
        default: 60000
      ovn_central_firewall:
        description:
          - Whether a table of nftables keeps all but central hosts from the ports 6643, 6644 and 16642 of a cluster with TLS.
          - Turn it off only where a firewall of yours does so. On 6644 and 16642 the certificate of any chassis has all rights.
        type: bool
        default: true
      ovn_central_admitted:
        description:
          - More addresses or networks that may reach these ports, such as those of relays and of ovn-ic.
        type: list
        elements: str
        default: []
      ovn_central_options: &central_options
        description:
          - More options of ovn-ctl, see ovn-ctl(8). None can have a blank or a quote in it, and the databases keep their ports.
          - Without TLS and with C(--db-nb-create-insecure-remote=no), or the same of C(sb), that database listens only where rows of
            M(overlay.ovn.nb_connection), or C(ovn-sbctl set-connection), say. The role does not wait for it then.
        type: list
        elements: str
        default: []
      ovn_tls:
        description:
          - Whether the databases and their clients speak TLS, with certificates of the role P(overlay.ovn.pki#role).
          - Without it, whoever reaches the ports of the databases owns the networks.
          - The default applies to new sites. If this variable is not set, an existing site keeps its transport, with a warning for plain TCP.
        type: bool
        default: true
      ovn_rbac:
        description:
          - Whether the southbound database uses role-based access control (RBAC) to limit each chassis to its own rows. Requires TLS.
          - Set it to V(false) for BFD-monitored routes on OVN 24.03 and later, or for route learning before OVN 25.03.2 and 25.09.1.
            TLS stays enabled, but any chassis certificate can then modify the whole southbound database.
          - Changing it briefly disconnects ovn-controller from the database. Existing flows keep forwarding traffic.
        type: bool
        default: true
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
      ovn_central_packages:
        description:
          - The packages of a central host, the one with OVN's daemons first. Default is that of O(ovn_distribution).
        type: list
        elements: str
      ovn_central_options_file:
        description:
          - The file in which the units find the options of ovn-ctl. Default is that of O(ovn_distribution).
          - This, and the two options that follow, are the same on all central hosts.
        type: path
      ovn_central_options_variable:
        description:
          - The variable in that file. Default is that of O(ovn_distribution).
        type: str
      ovn_central_units:
        description:
          - Whether the role adds units for the databases, as where the packages have none. Default is V(false) on Debian only.
        type: bool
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
    short_description: Check that no chassis loses the southbound database
    description:
      - Chassis look for the southbound database where they were told that it is. With another O(ovn_tls) or O(ovn_central_address) it is
        there no longer, and a chassis that is not told in the same run gets nothing new. Such a run is refused, with the names of these
        chassis.
      - To be run on central hosts, in a play that has all hosts of the run. Writes nothing.
    author:
      - overlay.ovn contributors
    options:
      ovn_central_force:
        description:
          - Whether chassis may be left behind. The next run of the playbook C(site) that reaches them connects them again, or C(restore)
            those that were evacuated.
          - Meant for one run, with C(-e).
        type: bool
        default: false
      ovn_central_group: &central_group
        description:
          - The inventory group of the hosts that run OVN's databases.
        type: str
        default: ovn_central
      ovn_central_address: &central_address
        description:
          - Variable of a central host. The address that its databases listen on.
          - Default is C(ansible_host) where that is an IP address, else the host's default IPv4 address.
        type: str
      ovn_central_options: *central_options
      ovn_tls:
        description:
          - Whether the databases and their clients speak TLS.
        type: bool
        default: true
  remove:
    short_description: Take hosts out of the clusters of the databases
    description:
      - Lets the clusters forget the servers of C(ovn_hosts), whether these answer or not. A host that answers gives up its databases.
      - To be run on all central hosts. Refuses what would leave a cluster without a leader, or without hosts.
    author:
      - overlay.ovn contributors
    options:
      ovn_hosts:
        description:
          - The hosts, a list or a text with commas or lines. One that the inventory has no more is named by its address.
        type: raw
      ovn_central_group: *central_group
      ovn_central_address: *central_address
  backup:
    short_description: Back up the databases
    description:
      - Each host of the play gets a backup of both databases, which is read back before older ones go.
    author:
      - overlay.ovn contributors
    options:
      ovn_central_backup_dir: &backup_dir
        description:
          - Where the backups are on each central host, each in a folder of its own.
        type: path
        default: /var/backups/ovn
      ovn_central_backup_keep:
        description:
          - How many backups stay of those that are named by their time.
        type: int
        default: 14
      ovn_central_backup_name:
        description:
          - A name for this backup, in place of the time. It stays until you delete it.
        type: str
      ovn_central_compact:
        description:
          - Whether each server writes its file anew afterwards, without its log. A leader hands over its lead for that.
        type: bool
        default: false
  restore:
    short_description: Choose the backup that the databases go back to
    description:
      - The first step of the playbook C(central_restore). Writes nothing.
    author:
      - overlay.ovn contributors
    options:
      ovn_central_backup_dir: *backup_dir
      ovn_restore_backup:
        description:
          - The name of the backup to restore, or V(last) for the newest timestamped one. If it is not set, the available backups are listed.
        type: raw
      ovn_restore:
        description:
          - An older name for O(ovn_restore_backup), which takes precedence.
        type: raw
      ovn_restore_host:
        description:
          - The host whose copy of it is taken. Default is the first that has one.
        type: str
      ovn_restore_convert:
        description:
          - Whether a backup of another release of OVN is converted.
        type: bool
        default: false
      ovn_central_confirm: &confirm
        description:
          - Whether it is done. Without it the run says what would be lost, and fails. Meant for one run, with C(-e).
        type: bool
        default: false
  recover:
    short_description: Choose the server with whose rows a cluster begins anew
    description:
      - The first step of the playbook C(central_recover). Writes nothing.
    author:
      - overlay.ovn contributors
    options:
      ovn_central_confirm: *confirm
