# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
major_changes:
  - site playbook - uplink failover is on by default in a site with at least three chassis and two gateways. Networks leave a gateway whose
    uplink has no carrier, and pools drop the backends of a crashed host. To omit the services, set ``ovn_uplink_failover`` to ``false``.
minor_changes:
  - uplink_failover role - watch an uplink on a Linux bridge, or on a VLAN of one, through the bridge's physical interfaces, bonds and
    VLANs.
bugfixes:
  - return_to_service and upgrade playbooks - wait for the hold time of a gateway that booted before its uplink had a carrier. The upgrade
    could otherwise stop at the next gateway.
  - uplink_failover role - do not demote a gateway that is itself the upstream router of the uplink.
