# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - >-
    site - an expectation that is unmet only because load balancer backends fail their health checks, as before their services first start,
    is reported without failing the run. ``status`` still fails. Simulations and ``ignore_down`` of ``reachability`` count such backends as
    healthy, so a change that blocks them is rejected.
  - >-
    network_load_balancer - an instance with several hosts got no traffic on any but the first, if it shared a health check with an instance
    that has one host. That combination is now rejected, unless it is deployed already.
minor_changes:
  - networks - add ``check_host_lists``, which the roles disable while they move NICs.
