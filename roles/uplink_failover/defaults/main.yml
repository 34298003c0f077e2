# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
ovn_uplink_failover_hold_time: 30  # noqa: var-naming[no-role-prefix]

# The site playbook applies this role only if the inventory enables it:
# ovn_uplink_failover: false
