# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - >-
    modules - a task that deletes a forward, load balancer, network ACL or port group no longer waits for ovn-northd, which made a loop of
    deletions slow on a large site. Instead, a task that creates such a resource waits while ovn-northd has not processed a deletion.
