# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - >-
    instance_nic role, networks - repair a chassis that RBAC blocks because the first health check of a new pool member ended before its
    port was up. The ports of that host stayed down.
known_issues:
  - >-
    With RBAC and OVN 24.03 or later, a pool member that starts for the first time outside a playbook can, rarely, block its host's writes
    to the southbound database. ``status`` then reports ``rbac-rejected``, and ``site`` repairs it.
