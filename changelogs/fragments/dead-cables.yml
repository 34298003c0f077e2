# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
breaking_changes:
  - >-
    uplink - a working uplink no longer changes to a parent without carrier. The task waits for ``wait_timeout`` (``ovn_wait_timeout`` in
    playbooks) and then fails. To move the cable after the change, set ``force: true``, for ``site`` in ``ovn_uplink_parents``.
  - >-
    network, networks - a working network no longer moves to an uplink on which one of its gateways has no carrier. To move it anyway, set
    ``force: true``, or ``-e ovn_networks_force=true`` for ``site``.
bugfixes:
  - >-
    evacuate, decommission, upgrade and return_to_service playbooks - a guest or a dummy interface on a Linux bridge no longer hides that
    the bridge's cable is dead.
