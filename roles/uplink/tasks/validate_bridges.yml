# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Compare the managed bridges with the interfaces and routes of the host
  overlay.ovn._plan:
    step: plan.uplinks.validate
