# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - uplink_failover role - the services take the health-checked load balancer backends of a crashed host out of service, except for the
    last online backends of a pool. If that host was also a central host, they briefly shorten the inactivity probe of ovn-northd's
    southbound listener, so that a standby takes over at once.
  - evacuate and decommission playbooks - health-checked pools drop the backends of a host that is dead. They return with the host.
