# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Send test frames through the tunnels that BFD does not cover
  overlay.ovn._plan:
    step: plan.status.send_frames

- name: Check that the test frames arrived
  overlay.ovn._plan:
    step: plan.status.count_frames
