# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
__instance_nic_host: "{{ lookup('overlay.ovn._settings', 'settings.nics:HostNics') }}"
