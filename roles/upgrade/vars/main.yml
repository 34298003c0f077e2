# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
__upgrade_settings: "{{ lookup('overlay.ovn._settings', 'settings.upgrade:Upgrade') }}"
__upgrade_plan: "{{ lookup('overlay.ovn._settings', 'settings.upgrade:Upgrade.plan') }}"
__upgrade_phase: "{{ lookup('overlay.ovn._settings', 'settings.upgrade:Upgrade.phase') }}"
