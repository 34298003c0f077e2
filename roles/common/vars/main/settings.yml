# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Each value is defined by the class Site in plugins/plugin_utils/settings/site.py.
__common_hosts: "{{ lookup('overlay.ovn._settings', 'hosts') }}"
__common_host: "{{ lookup('overlay.ovn._settings', 'host') }}"
__common_db: "{{ lookup('overlay.ovn._settings', 'db') }}"
__common_run: "{{ lookup('overlay.ovn._settings', 'run') }}"
