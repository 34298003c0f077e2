# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Warn about OVN ports that ufw or firewalld blocks
  overlay.ovn._plan:
    step: plan.hosts.check_ports
  any_errors_fatal: false
