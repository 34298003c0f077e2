# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - uplink_failover role - the services take the health-checked load balancer backends of a crashed host out of service, except for the
    last online backends of a pool. If the active ovn-northd ran on that host, they make the clients of the southbound leader reconnect, so
    that a standby takes over without waiting for the inactivity probe.
  - evacuate and decommission playbooks - health-checked pools drop the backends of a host that is dead. They return with the host.
