# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The options are written first, because with those of a member, ovn-ctl would move a standalone database away.
- name: Convert the databases to standalone mode when only one cluster member remains
  overlay.ovn.cluster_member:
    name: "{{ item }}"
    state: standalone
  loop: "{{ __central_member.standalone }}"
