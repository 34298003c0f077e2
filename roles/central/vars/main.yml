# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The classes are in plugins/plugin_utils.
__central_info: "{{ lookup('overlay.ovn._settings', 'settings.central:Central.info_arguments') }}"
__central_member: "{{ lookup('overlay.ovn._settings', 'settings.central:Member') }}"
__central_rebuild: "{{ lookup('overlay.ovn._settings', 'plan.central_rebuild:Rebuild') }}"
