# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Release the package holds
  overlay.ovn._package_holds:
    state: absent
