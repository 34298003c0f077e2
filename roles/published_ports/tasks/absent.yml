# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Stop publishing ports on the host's addresses
  overlay.ovn.published_ports:
    forwards: []
