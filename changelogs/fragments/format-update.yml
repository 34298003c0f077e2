# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - networks_info, status playbook - name the networks that still have the rules of an earlier release.
  - >-
    A takeover from LXD or Incus needs the same confirmation as the format update. ``ovn_accept_format=later`` runs ``site`` without
    changing the older networks or filtering at their managed bridges.
