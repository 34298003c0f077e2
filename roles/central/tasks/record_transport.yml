# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Record the current database protocol (TCP or TLS) for later plays
  overlay.ovn._plan:
    step: plan.detection.record_transport
  run_once: true
