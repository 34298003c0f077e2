# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
__chassis_settings: "{{ lookup('overlay.ovn._settings', 'settings.chassis:Chassis') }}"
