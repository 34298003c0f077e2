# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Validate the settings of uplink failover
  overlay.ovn._plan:
    step: features.uplink_failover.validate
