# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Remove the metrics timer
  overlay.ovn.metrics_timer:
    state: absent
