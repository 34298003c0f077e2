# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - >-
    Add the ``interconnect`` role, the ``transit_switch`` module and the ``interconnect*`` modules. Networks of different OVN sites
    are peered with ``ovn_interconnect_site`` and ``ovn_interconnect_peers``.
  - cluster_member, database_backup - support the interconnection databases.
