# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Withdraw all BGP prefixes and delete the BGP service
  overlay.ovn.bgp_speaker:
    state: absent
