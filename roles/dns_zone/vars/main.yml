# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
__dns_zone_settings: "{{ lookup('overlay.ovn._settings', 'features.dns_zone.settings:DnsZone') }}"
