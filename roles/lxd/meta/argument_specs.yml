# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Provide OVN to LXD and Incus
    description:
      - Links the host's client certificate into C(/etc/ovn) and sets the C(network.ovn.*) keys of a running LXD or Incus daemon.
      - Run the role after the P(overlay.ovn.chassis#role) role. The role does not install LXD or Incus.
      - The role fails before changing a daemon that has TLS files or keys from another source, or that has lost C(cluster.https_address)
        and would not start again. It also fails for a stopped daemon, except on an evacuated host, where C(site) only warns.
      - Without O(ovn_lxd_force), it fails if the daemon has OVN networks on other database servers, or connects for the first time without
        all cluster members. Use that variable for a database that only changed its address, or for a member that is offline.
    author:
      - overlay.ovn contributors
    examples: |
      - name: Connect LXD or Incus to OVN
        hosts: ovn_lxd
        roles:
          - overlay.ovn.chassis
          - overlay.ovn.lxd
    options:
      ovn_lxd_group:
        description:
          - Name of the inventory group whose hosts run LXD or Incus. These hosts get a certificate for the northbound database.
        type: str
        default: ovn_lxd
      ovn_lxd_socket: &socket
        description:
          - Path of the Unix socket of LXD or Incus. Set it if a host runs both, or if the socket is not in a standard location.
        type: str
        default: ""
      ovn_lxd_restart:
        description:
          - Whether to restart the Incus daemon after its database endpoints or certificate changed. Instances keep running.
          - With V(false), the role prints a warning, and you must restart Incus yourself. LXD needs no restart.
        type: bool
        default: true
      ovn_lxd_force:
        description:
          - Whether to disconnect an LXD or Incus daemon that has OVN networks or is stopped.
          - V(true) also allows switching a daemon that has OVN networks to entirely different database servers.
        type: bool
        default: false
  import:
    short_description: Convert the networks of LXD or Incus to inventory variables
    description:
      - Reads one standalone daemon, or all members of one cluster, and writes files on the Ansible controller. No host is changed.
    author:
      - overlay.ovn contributors
    options:
      ovn_lxd_socket: *socket
      ovn_lxd_import_dir:
        description:
          - Directory on the Ansible controller for the imported variables. A relative path starts at the working directory.
        type: str
        default: lxd-import
      ovn_lxd_import_managed_bridges:
        description:
          - Whether to import bridge uplinks such as C(lxdbr0) as bridges that the collection creates, with their NAT, DHCP and DNS keys.
          - Use V(true) only to rebuild the networks on hosts that do not have the daemon's bridge.
        type: bool
        default: false
