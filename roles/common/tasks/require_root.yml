# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Require root privileges on the chassis
  overlay.ovn._plan:
    step: plan.hosts.prepare
  any_errors_fatal: true
