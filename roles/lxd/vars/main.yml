# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
__lxd_arguments: "{{ lookup('overlay.ovn._settings', 'features.lxd.feature:Lxd.arguments') }}"
