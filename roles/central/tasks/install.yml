# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Install the OVN central packages
  overlay.ovn._packages:
    names: "{{ lookup('overlay.ovn._settings', 'settings.central:Central.packages') }}"
    start: false
