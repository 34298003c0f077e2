# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
release_summary: |
  This release includes a security fix for ACL isolation. If you installed commit ``7779d40`` or ``1ff2070``, read "Updating the
  collection" in the manual (``docs/docsite/rst/guide_updating.rst``), then run the ``site`` playbook once.

  The collection deploys and operates OVN on Linux hosts. The first numbered release provides:

  * Deployment of OVN chassis and databases, with RAFT high availability, TLS and RBAC.
  * Networks modeled on LXD and Incus, with DHCP, DNS, NAT, uplinks, gateway failover, ACLs, forwards, load balancers and peering.
  * NICs for containers, virtual machines and network namespaces.
  * Idempotent modules for OVN northbound tables and Open vSwitch, with check mode and diff support.
  * Playbooks for health checks, packet tracing, drift detection, pruning, rollback, host maintenance, backup and certificate rotation.
  * A dynamic inventory plugin, AWX job templates and an Event-Driven Ansible event source.

security_fixes:
  - >-
    network_acl, networks - in ``7779d40`` and ``1ff2070``, an ACL on one NIC could allow or block traffic to NICs in unrelated networks.
    Run the ``site`` playbook once to correct existing ACLs.
  - >-
    reachability - ``reachable: false`` and ``only`` could pass although the target was exposed through a forward, load balancer, NAT rule
    or routed prefix. Those paths are now checked, unless the expectation sets ``direct: true``.
  - nic, uplink, network_zone - user-supplied names are now escaped in systemd units, shell commands and zone files.

breaking_changes:
  - >-
    network_acl - a rule that names an ACL now matches only NICs in the same network or a peered network, and an egress rule to
    ``@internal`` no longer matches peered networks. An egress rule opens a NIC in a peered network only if that NIC has the same ACL.
    Review your allow, drop and reject rules before updating.
  - >-
    network_zone - a network with ``dns_mode: none`` now publishes its instances in the DNS zones that the network names.
  - roles - the new role defaults can override the defaults of a wrapper role. Move such values to the inventory or to role parameters.
  - >-
    modules - unlike in ``7779d40``, ``diff`` and ``commands`` are incomplete for changes of more than 1,000 rows. Set
    ``report_rows: -1`` to get the complete result.
  - modules - oversized values, and some input that never worked or caused an outage, are now rejected. The update guide lists the cases.

minor_changes:
  - >-
    site - the first run after updating reports changes, because it updates the stored data format. No switch, router or port is
    recreated. Complete that run before you remove resources from the inventory, so that ``ovn_prune`` can delete them later.
  - site - if ``ovn_tls`` is not set, a new site uses TLS and an existing site keeps its current transport.
  - modules - ``diff`` and ``commands`` are returned by default, whereas ``1ff2070`` required ``--diff``.
  - roles - RHEL hosts now use RDO's OVN packages by default. Hosts that already have the ``ovn25.03`` packages keep them.
  - playbooks - task names and messages were reworded. Update ``--start-at-task`` arguments and scripts that match the old text.

bugfixes:
  - awx - the playbook no longer fails with HTTP 404 when it creates the approval workflow. Run the playbook again to complete the workflow.
  - pki role - the permissions of new certificate directories no longer depend on the umask. The update guide shows how to repair old ones.
