# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - >-
    evacuate, return_to_service, upgrade, decommission and site playbooks - established TCP connections and UDP streams survive a planned
    gateway move on the kernel datapath, except on a managed bridge. The playbooks copy the NAT state between the two gateways, even outside
    ``--limit``. A failure only causes a warning. To turn this off, set ``ovn_gateway_handover`` to ``false``.
  - upgrade playbook - with ``ovn_upgrade_tasks_always``, the tasks in ``ovn_upgrade_tasks`` also run if OVN needs no upgrade.
  - chassis_membership_info - return ``temporary_groups`` while a gateway change is running, or after it was interrupted.
bugfixes:
  - >-
    chassis_membership, networks - a joining gateway no longer makes the active one release its routers. A task that waits starts BFD before
    the join. The option ``start_bfd`` and the variable ``ovn_gateway_handover`` turn this off.
