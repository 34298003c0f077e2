# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - networks - the option ``prune.only`` limits pruning to reviewed resources.
  - networks_info - return ``tunnel_ports``. cluster_info - return ``configuration.members``.
  - site - the summary lists the work that a failed run did not apply, and instance interfaces that have no logical port.
bugfixes:
  - Playbooks and roles gather the facts that settings use, also from hosts outside ``--limit``. A template that cannot be evaluated is an
    error. It counted as unset, so ``instances`` could disconnect a NIC whose ``ovn_system_id`` came from a fact.
  - The ``vars`` of an imported playbook apply to all hosts. Group names in them turned off backups and metrics, and skipped IPsec.
  - Reordering the inventory's hosts no longer restarts ovn-northd, changes ``ovn-remote`` or the plan ID, or moves an external tunnel.
  - evacuate, return_to_service, decommission - a second import in one run no longer acts on the hosts of the first.
  - instance_nic - the role no longer skips new instances after the ``network`` role has run with other input.
  - instances - a port is no longer moved to a chassis that is not registered.
  - site - a failed dry run issues no plan ID, and ``--start-at-task`` fails instead of doing nothing.
  - chassis - a dry run that replaces a certificate no longer reports a change to the TLS settings of Open vSwitch.
  - site - pruning no longer deletes resources that a concurrent run created after the planning.
