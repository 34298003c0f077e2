# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Deploy the OVN databases and ovn-northd
    description:
      - Installs the OVN central packages and starts ovn-northd, the northbound database (TCP port 6641) and the southbound database (TCP
        port 6642). New deployments use TLS, with certificates from the P(overlay.ovn.pki#role) role, which this role runs if necessary.
      - A single central host runs standalone databases. Several central hosts form a RAFT cluster (ports 6643 and 6644), which stays
        available while a majority of its members is up. Hosts that you add later join the cluster, and a standalone database is converted
        without losing data.
      - The role inspects the existing databases to decide which host bootstraps the cluster and which hosts join. If forming one cluster
        would lose data, the role fails without making changes.
      - To remove a cluster member, whether it is running or has failed, run the C(central_remove) playbook. The role fails if the cluster
        has a member that is not in the inventory group of the central hosts.
      - The role waits until both databases accept connections and ovn-northd is running.
      - With O(ovn_state=absent), the role stops the services and deletes the databases. The packages stay installed.
      - The role also fails before it changes a database if two clusters exist, if a host outside the cluster has its own data, if hosts
        need to join a cluster without a leader, or if half or more of the logs are corrupt.
      - Without a cluster, all central hosts must be reachable, because they may have data, and C(--limit) must include the bootstrap host.
        While you add a host or change O(ovn_tls), it must include all members, whose firewall rules and endpoints change.
    author:
      - overlay.ovn contributors
    examples: |
      - name: Deploy the OVN databases on the hosts of your own group
        hosts: dbservers
        vars:
          ovn_central_group: dbservers
        roles:
          - overlay.ovn.central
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
          - The address of a RAFT cluster member cannot be changed.
        type: str
      ovn_central_election_timer:
        description:
          - RAFT election timeout in milliseconds. If the leader is silent for this long, the other members elect a new leader.
          - Use the same value, from 100 to 600000, on all central hosts. Changing it restarts nothing.
          - If the leader is also a gateway, its crash can occasionally delay the gateway failover by up to 2.33 times this value.
          - If this variable is not set, a new or restored cluster gets the default, and an existing cluster keeps its value.
        type: int
        default: 4000
      ovn_central_inactivity_probe:
        description:
          - Time in milliseconds that a TLS connection may be idle before the OVN database server probes the client. A chassis that does not
            respond for twice this time is disconnected.
        type: int
        default: 60000
      ovn_central_firewall:
        description:
          - Whether to install nftables rules that allow only central hosts to reach the internal ports of the database cluster (6643, 6644
            and 16642). This applies only to RAFT clusters that use TLS.
          - Disable the rules only if your own firewall protects these ports. On ports 6644 and 16642, any chassis certificate grants full
            access to the southbound database.
        type: bool
        default: true
      ovn_central_admitted:
        description:
          - Additional IP addresses or subnets that may reach the internal ports of the database cluster (6643, 6644 and 16642) through the
            firewall. For example, list the hosts that run OVSDB relays or ovn-ic.
        type: list
        elements: str
        default: []
      ovn_central_options: &central_options
        description:
          - Additional command-line options for C(ovn-ctl), which starts the databases and ovn-northd. See ovn-ctl(8). An option must not
            contain whitespace or quotes, or change a database port.
          - If TLS is disabled, you can turn off the default TCP listener of a database with C(--db-nb-create-insecure-remote=no) or
            C(--db-sb-create-insecure-remote=no). The role then does not wait for that database to accept connections. Add your own listener
            with M(overlay.ovn.nb_connection) or C(ovn-sbctl set-connection).
        type: list
        elements: str
        default: []
      ovn_tls:
        description:
          - Whether connections to the OVN databases use TLS, with certificates from the P(overlay.ovn.pki#role) role.
          - Without TLS, anyone who can reach the database ports controls the networks.
          - If this variable is not set, a new deployment uses TLS. The C(site) playbook and the C(central) role then reject a deployment
            that uses plain TCP.
        type: bool
        default: true
      ovn_rbac:
        description:
          - Whether to enable role-based access control (RBAC), so that each chassis can modify only its own rows in the southbound
            database. RBAC requires TLS. Without RBAC, TLS stays enabled, but any chassis can modify the whole database.
          - Disable RBAC if you monitor routes with BFD on OVN 24.03 or later. Dynamic route learning also needs RBAC disabled on OVN
            25.09.0 and on releases before 25.03.2.
          - Changing this variable briefly disconnects ovn-controller from the database, but existing flows keep forwarding traffic.
        type: bool
        default: true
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
      ovn_central_packages:
        description:
          - Packages to install on a central host. List the package that contains the OVN daemons first. The default depends on
            O(ovn_distribution).
        type: list
        elements: str
      ovn_central_options_file:
        description:
          - Path to the environment file from which the systemd units read the C(ovn-ctl) options. The default depends on
            O(ovn_distribution).
          - Use the same value on all central hosts.
        type: path
      ovn_central_options_variable:
        description:
          - Name of the environment variable that holds the C(ovn-ctl) options in O(ovn_central_options_file). The default depends on
            O(ovn_distribution).
          - Use the same value on all central hosts.
        type: str
      ovn_central_units:
        description:
          - Whether to install systemd units for the OVN databases, for distributions whose packages have none. Defaults to V(false) on the
            Debian family and V(true) elsewhere.
          - Use the same value on all central hosts.
        type: bool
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
    short_description: (internal) Verify that all chassis will keep their database connection
    description:
      - Checks that the run will not disconnect any chassis from the southbound database. Changing O(ovn_tls) or O(ovn_central_address)
        changes the database endpoint, so every chassis must be reconfigured in the same run. Otherwise, this entry point fails and lists
        the affected chassis.
      - Run this entry point on the central hosts, in a play that contains all hosts of the run. No changes are made.
    author:
      - overlay.ovn contributors
    options:
      ovn_central_force:
        description:
          - Whether to change the address or protocol of the databases even if this disconnects chassis that are not part of the run. To
            reconnect those chassis, run the C(site) playbook on them, or the C(return_to_service) playbook if they are evacuated.
          - Pass this variable with C(-e) for a single run.
        type: bool
        default: false
      ovn_central_group: &central_group
        description:
          - Name of the inventory group whose hosts run the OVN databases and ovn-northd.
        type: str
        default: ovn_central
      ovn_central_address: &central_address
        description:
          - IP address on which the OVN databases of a central host listen. Set it per host.
          - Defaults to C(ansible_host) if that is an IP address of the host, otherwise to the host's default IPv4 address.
        type: str
      ovn_central_options: *central_options
      ovn_tls:
        description:
          - Whether connections to the OVN databases use TLS, with certificates from the P(overlay.ovn.pki#role) role.
          - Without TLS, anyone who can reach the database ports controls the networks.
          - If this variable is not set, a new deployment uses TLS. The C(site) playbook and the C(central) role then reject a deployment
            that uses plain TCP.
        type: bool
        default: true
  remove:
    short_description: Remove hosts from the RAFT clusters
    description:
      - Removes the hosts in C(ovn_hosts) from the northbound and southbound RAFT clusters, even if the hosts are unreachable. On a
        reachable host, the database files are deleted.
      - Run this entry point on all central hosts. A removal that would leave a cluster without a quorum or without members is rejected.
    author:
      - overlay.ovn contributors
    options:
      ovn_hosts:
        description:
          - Central hosts to remove, as a list or as a string separated by commas or newlines. Use the IP address for a host that is no
            longer in the inventory.
        type: raw
      ovn_central_group: *central_group
      ovn_central_address: *central_address
  backup:
    short_description: Back up the OVN databases
    description:
      - Writes a backup of the northbound and southbound databases on each host of the play. The new backup is verified before old backups
        are deleted.
    author:
      - overlay.ovn contributors
    options:
      ovn_central_backup_dir: &backup_dir
        description:
          - Directory on each central host that holds the database backups, one subdirectory per backup.
        type: path
        default: /var/backups/ovn
      ovn_central_backup_keep:
        description:
          - Number of database backups to keep. Scheduled backups are counted separately, and named ones not at all.
        type: int
        default: 14
      ovn_central_backup_name:
        description:
          - Name to use for the database backup instead of a timestamp. A named backup is never deleted automatically.
        type: str
      ovn_central_backup_fetch_dir:
        description:
          - Directory on the Ansible controller that receives a copy of the new backup, in a subdirectory named after the backup. By
            default, no copy is fetched. Copies on the controller are never deleted automatically.
        type: str
        default: ""
      ovn_central_compact:
        description:
          - Whether to compact the database files after the backup, which discards their transaction logs. A RAFT leader transfers its
            leadership before compacting.
        type: bool
        default: false
  restore:
    short_description: (internal) Select the database backup to restore
    description:
      - Selects a database backup and shows what restoring it would change. This is the first step of the C(central_restore) playbook. No
        changes are made.
    author:
      - overlay.ovn contributors
    options:
      ovn_central_backup_dir: *backup_dir
      ovn_restore_backup:
        description:
          - Name of the database backup to restore. V(last) selects the newest backup, ignoring backups that were given a custom name. If
            this variable is not set, the available backups are listed.
        type: raw
      ovn_restore_host:
        description:
          - Central host whose copy of the backup is restored. Defaults to the first host that has the backup.
        type: str
      ovn_restore_convert:
        description:
          - Whether to convert a backup from another OVN release to the installed database schema.
        type: bool
        default: false
      ovn_central_confirm: &confirm
        description:
          - Set this variable to V(true) to allow a restore or recovery to overwrite the OVN databases. Without confirmation, the run
            reports which data would be lost and then fails.
          - Pass this variable with C(-e) for a single run.
        type: bool
        default: false
  recover:
    short_description: (internal) Select the member from which to rebuild a RAFT cluster after quorum loss
    description:
      - Prepares the recovery of a database cluster that has lost its quorum, by selecting the surviving member with the longest RAFT log.
        This is the first step of the C(central_recover) playbook. No changes are made.
    author:
      - overlay.ovn contributors
    options:
      ovn_central_confirm: *confirm
