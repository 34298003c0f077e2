# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
__uplink_managed: "{{ query('overlay.ovn._settings', 'settings.uplinks:Uplinks.managed')[0] }}"
