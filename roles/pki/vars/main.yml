# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
__pki_plan: "{{ lookup('overlay.ovn._settings', 'settings.pki:Pki.plan') }}"
