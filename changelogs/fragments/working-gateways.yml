# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - decommission playbook - select new witnesses, through the new option ``witnesses`` of ``chassis_membership``.
  - chassis_membership_info - return ``attached_uplinks``, and the ``uplink`` of each gateway.
bugfixes:
  - chassis_membership, networks - do not leave a working network to gateways that are dead, isolated or without their uplink, unless
    forced. This protects ``evacuate``, ``decommission``, ``upgrade``, ``return_to_service``, ``site`` and ``undo``.
  - network role - a new network gets the gateways that already serve its uplink if the run attaches none, as with ``site --tags networks``.
    Networks that such a run left without gateways are repaired, and ``site`` does not move a working network to an unattached uplink.
  - site playbook - reject a new ``ovn_system_id`` for a working network's only gateway if ``--tags`` would leave it without one.
