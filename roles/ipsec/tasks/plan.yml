# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Validate whether tunnel encryption can be enabled, kept or disabled
  overlay.ovn._plan:
    step: features.ipsec.feature.decide
  run_once: true
