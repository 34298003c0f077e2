# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Verify that no changes remain
  overlay.ovn._plan:
    step: plan.summary.verify
  run_once: true
