# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: List the NICs of hosts that are not set up yet
  overlay.ovn._plan:
    step: plan.nics.predict
