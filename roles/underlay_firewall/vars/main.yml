# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
__underlay_firewall_wanted: "{{ lookup('overlay.ovn._settings', 'features.underlay_firewall.feature:UnderlayFirewall.is_wanted') }}"
