# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - status playbook - with more than 33 chassis, test frames and path MTU probes cover a sample of the tunnels, which the report describes.
    Set ``ovn_status_tunnel_peers`` to 0 to test all pairs.
  - site playbook - hosts without work run only two tasks, and the task names list the roles that each play can run.
  - health_info - the option ``peers`` limits the tunnels that are probed and returned.
