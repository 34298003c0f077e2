# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
__diagnostics_output: "{{ lookup('overlay.ovn._settings', 'settings.diagnostics:Diagnostics.output') }}"
