# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Remove the uplink failover services
  overlay.ovn._uplink_failover:
    gateway: false
    central: false
