# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - chassis_membership, decommission - no longer time out when a dead host is forced out as the last gateway of a network.
breaking_changes:
  - playbooks - a run now fails before any change if the managed databases serve only chassis that the inventory lacks. A copied inventory
    that still named the original's central hosts could overwrite the original's networks and ACLs. If you replaced all chassis,
    decommission the old ones, or set ``ovn_deployment_force``.
  - playbooks - a run now fails before any change if all hosts of ``ovn_gateways`` or ``ovn_interconnect_gateways`` have vanished from the
    inventory, as hosts that are disabled in AWX do, instead of making other chassis gateways. Add the hosts again, list the new gateways,
    or set ``ovn_deployment_force``.
minor_changes:
  - playbooks and high-level modules - fail instead of reverting rows that a later release stored in a newer format. ``ovn_allow_downgrade``
    overrides this.
