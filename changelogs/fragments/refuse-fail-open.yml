# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
breaking_changes:
  - >-
    northbound modules - a task that creates an ACL, port group, forward or load balancer now fails before any change if ovn-northd has not
    processed an earlier deletion within ``wait_timeout``. It used to continue after ten seconds, which could leave a recreated ACL
    unenforced. Start ovn-northd, or raise ``wait_timeout`` (``ovn_wait_timeout`` in playbooks), and repeat the task.
