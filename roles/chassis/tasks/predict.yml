# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Report that the host would become a chassis
  overlay.ovn._plan:
    step: plan.chassis.predict_installation
