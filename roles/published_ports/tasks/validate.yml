# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check that the host has the listen addresses and does not use the published ports
  overlay.ovn._plan:
    step: features.published_ports.validate
