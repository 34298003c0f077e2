# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
breaking_changes:
  - >-
    northbound modules - a task that creates an ACL, port group, forward or load balancer now fails before any change if ovn-northd has not
    processed an earlier deletion within ``wait_timeout``. It used to continue after ten seconds, which could leave a recreated ACL
    unenforced. Start ovn-northd, or raise ``wait_timeout`` (``ovn_wait_timeout`` in playbooks), and repeat the task.
  - >-
    roles - in your own playbook, a role now fails before any change if ``ovn_plan_id`` is defined or ``ovn_plan_verify`` is true, unless
    ``site`` ran earlier in that playbook. The roles used to apply changes that nobody had approved. Import ``overlay.ovn.site`` before the
    play, or stop passing the variable. In an AWX workflow, every job after a check job with ``ovn_plan_publish_id`` receives the ID.
