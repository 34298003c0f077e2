# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Validate the external interfaces and tunnels of the host
  overlay.ovn._plan:
    step: features.external_ports.validate
