# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Delete the firewall rules of deleted bridges
  overlay.ovn._host_firewall:
    keep: [databases, tunnels, bridges]
  when: not ansible_check_mode
