# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Run this on the central hosts before any change, in a play that includes the chassis.
- name: Check that no chassis would lose its southbound database connection
  overlay.ovn._plan:
    step: plan.central.preflight
