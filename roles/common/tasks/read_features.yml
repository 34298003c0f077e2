# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read which optional features are configured on the host
  overlay.ovn.survey:
    checks: []
  register: __common_recorded
