# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - Every playbook that makes changes ends with a summary and publishes it as ``ovn_plan``. A run that ends early prints its changes on
    standard error.
  - The summary names every deleted resource, restart, gateway move, warning, and failed or unreachable host.
  - The AWX workflow applies only the plan that was approved. Set ``ovn_plan_publish_id`` to do the same in your own workflow.
  - networks - return ``gateway_moves``, and ``plan.entries.more_destroyed`` if more than 20 resources are deleted.
bugfixes:
  - site playbook - ``ovn_plan.changed`` was false for some changes, such as turning RBAC off or starting a service.
  - The playbooks try an unreachable host only once, and no longer print the encoded undo history if a central host is down.
