# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - network, networks - a network that named no gateway passed no external traffic. It now gets the gateways, cold standbys and witnesses
    that ``site`` would give it. To repair such a network, run ``site``, and then its task.
  - network modules - automatic addresses avoid the hosts' own addresses and the ranges of container pools, which ``site`` now stores.
  - uplink - on a host with the userspace datapath, the new bridge has that datapath by default.
  - status - a network without any gateway has its own remedy.
  - return_to_service - a host no longer joins a network whose ``chassis`` option omits it.
breaking_changes:
  - network, networks - a task fails if a network on an uplink has no gateway and none is known, also when it moves to another uplink. Run
    ``site`` first, or set ``chassis``. For a network without gateways, set ``chassis`` to ``[]`` in every task that lists it, or it gets
    those of the site. ``networks_info`` exports that value.
  - network, networks - a network that gets its second gateway also gets the site's witness, and the only central host becomes its last
    choice. To prevent that, set ``chassis_witnesses`` and ``chassis_last`` to ``[]``.
  - network modules - like ``site``, a task fails if a resource would newly take a host's own address on its uplink. Choose another
    address, or use the ``networks`` module with ``force``.
  - network_nic, networks, instance_nic - a task or role that adds a NIC in another network to an instance needs ``other_nics``, because
    the default routes of the NICs would compete. The roles derive it only if their list has all NICs of the instance.
    Set it on each NIC of the instance. The value ``none`` gives the earlier result.
  - site - an uplink with valid addresses is stored even if no network of the inventory uses it, so that a module can create the first
    one. The inventory then owns it, so ``site`` validates it like a used uplink and applies its changes to the networks of other tasks,
    and ``ovn_prune`` deletes it once it is no longer listed. Remove it from the ``uplinks`` option of your tasks. A second inventory
    must define it identically.
