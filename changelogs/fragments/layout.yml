# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
breaking_changes:
  - >-
    network role - with only two chassis, each network keeps its active gateway, and the other host becomes a cold standby unless
    ``ovn_uplink_failover`` is ``true``. Evacuate the gateway before you reboot it, or set ``ovn_max_gateways`` to 2.
  - >-
    uplinks - omitting ``shared_switch`` now shares the switch above 50 networks on a gateway, and keeps a shared one. Set it to ``false``
    for separate switches, with which a gateway's 58th network is rejected.
bugfixes:
  - >-
    network_nic, networks - an instance on a further host of its list, or on the destination of a migration, now follows a gateway failover
    before OVN 24.03.5 too. Each such host gets a witness port, and so loads the network's flows before the instance arrives.
