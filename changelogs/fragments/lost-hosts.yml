# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - >-
    playbooks - if a host was unreachable, a playbook could continue to make changes after a failure. ``upgrade`` could patch and reboot the
    next host, even a second RAFT member. A refused ``teardown`` could delete the databases, and a refused ``rotate`` could replace keys.
    ``site`` could configure chassis and networks after the databases had failed, and ``central_restore`` and ``central_recover`` could
    issue certificates. A play or batch now starts only if a host finished the previous one, and the error says how to continue.
  - >-
    teardown playbook - do not delete the databases if no chassis can be reached, because the check for foreign NICs cannot run. If all
    chassis are permanently lost, add ``-e ovn_networks_force=true``.
  - site and rotate playbooks, central role - no further database server restarts if a RAFT member goes down during a rolling restart.
  - central_remove playbook - remove a dead host that is still in the inventory with ansible-core 2.22.
  - >-
    ipsec role, upgrade playbook - with ansible-core 2.16, disabling IPsec and an ``import_tasks`` in ``ovn_upgrade_tasks`` no longer fail
    with ``'inventory_hostname'``.
  - undo playbook - finish the rollback, including published ports and BGP, while a chassis is down.
  - >-
    network role - without the ``uplink`` role in the same playbook, the entry point ``return_to_service`` silently removed the host from
    the networks in ``ovn_networks``. It now returns the host, and warns about each network whose uplink the host has lost.
  - diagnostics role - the entry point ``drift`` explains that it needs the earlier plays of the ``drift`` playbook.
