# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Restart NSD
  overlay.ovn._host_config:
    config:
      units: [{name: nsd, state: restarted}]

- name: Reload NSD
  overlay.ovn._host_config:
    config:
      units: [{name: nsd, state: reloaded}]
