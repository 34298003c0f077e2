# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Record that the host finished its planned work
  overlay.ovn._plan:
    step: plan.summary.record_progress
