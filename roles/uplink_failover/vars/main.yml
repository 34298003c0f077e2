# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
__uplink_failover_options: "{{ lookup('overlay.ovn._settings', 'features.uplink_failover:UplinkFailover.arguments') }}"
