# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
__network_maintenance: "{{ lookup('overlay.ovn._settings', 'plan.maintenance:Maintenance') }}"
