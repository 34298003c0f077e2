# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Validate the settings of the underlay firewall
  overlay.ovn._plan:
    step: features.underlay_firewall.feature.validate
