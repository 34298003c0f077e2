# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - With RBAC and OVN 24.03 or later, moving a health-checked instance could block all southbound writes of its new host. ``site``,
    ``instances``, the ``instance_nic`` role and a ``networks`` task now repair this. The task needs ``sb_connection``, or a central host's
    default connections. Before the repair, ``status`` reports it, and a dry run or ``ovn_plan_verify`` counts it as a change.
  - status playbook - no longer warn about the brief RBAC rejections at the first start of a health-checked instance.
