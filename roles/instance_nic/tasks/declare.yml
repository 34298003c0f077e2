# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the instances that the host defines
  overlay.ovn._plan:
    step: plan.host_instances.declare
