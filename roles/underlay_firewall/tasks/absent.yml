# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Remove the underlay firewall
  overlay.ovn._underlay_firewall:
    state: absent
