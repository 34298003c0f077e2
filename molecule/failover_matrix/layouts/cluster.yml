# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
ovn_central:
  hosts:
    host2:
    host3:
ovn_chassis:
  hosts:
    host3: {ansible_host: 198.18.0.13}
  vars:
    ovn_uplink_failover_hold_time: 4
