# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - >-
    instance_nic role, networks - repair a chassis that RBAC blocks because the first health check of a new pool member ended before its
    port was up. The ports of that host stayed down.
known_issues:
  - >-
    With RBAC and OVN 24.03 to 25.09, the first start of a pool member can, rarely, block its host's writes to the southbound database.
    The ``instance_nic`` role repairs this for the NICs that it attaches. Otherwise, ``status`` reports ``rbac-rejected``, and ``site``
    repairs it.
