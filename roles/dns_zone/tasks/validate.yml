# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Validate the records, and the zone transfer peers, addresses and keys
  overlay.ovn._plan:
    step: features.dns_zone.plan.validate
