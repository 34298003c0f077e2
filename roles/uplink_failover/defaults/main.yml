# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
ovn_uplink_failover_hold_time: 30  # noqa: var-naming[no-role-prefix]

# The default depends on the size of the site:
# ovn_uplink_failover: true
