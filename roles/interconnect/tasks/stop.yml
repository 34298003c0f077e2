# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Stop the interconnection daemon ovn-ic
  overlay.ovn.interconnect_daemon:
    state: absent
