# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
__common_system_ids: "{{ lookup('overlay.ovn._settings', 'hosts.system_ids') }}"
