# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Hold the packages that other features installed
  overlay.ovn._package_holds:
