# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Validate the BGP settings
  overlay.ovn._plan:
    step: features.bgp.feature.validate
