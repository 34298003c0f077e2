# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - upgrade playbook - a DNS option that the collection sets by itself no longer prevents a rollback to a release before OVN 24.03.
  - upgrade playbook - with RBAC, a rollback to OVN 23.03 no longer leaves the chassis without permission to report health checks, BFD
    sessions, multicast groups and learned MAC addresses. A chassis that tried to report them could not write to the database at all.
