# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Write the systemd units of the central services
  overlay.ovn._host_config:
    config:
      files: "{{ lookup('overlay.ovn._settings', 'settings.central:Central.unit_files') }}"
  register: __central_units
