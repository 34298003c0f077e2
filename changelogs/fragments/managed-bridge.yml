# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - >-
    uplink - create the uplink's bridge with forwarding, NAT, DHCP and DNS (``managed`` in ``ovn_uplinks``, module option
    ``managed_bridge``).
  - >-
    instance_nic - create a network namespace with addresses, routes and DNS (``configure_netns`` in ``ovn_instances``, option
    ``guest_config`` of the ``nic`` and ``nics`` modules).
bugfixes:
  - uplink - deleting an unused uplink no longer fails while ovn-controller is still in its startup delay.
