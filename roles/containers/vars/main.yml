# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
__containers_settings: "{{ lookup('overlay.ovn._settings', 'features.containers:Containers') }}"
