# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Validates the whole inventory, regardless of --limit.
- name: Require a unique system ID and tunnel address for each chassis
  overlay.ovn._plan:
    step: plan.validation.chassis
  run_once: true
