# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
__external_ports_here: "{{ lookup('overlay.ovn._settings', 'features.external_ports:ExternalPorts.ports') }}"
