# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Verify that all NICs are attached on their configured hosts
  overlay.ovn._plan:
    step: plan.nics.require_attached
