# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - >-
    network role - the only central host is now the last choice among the gateways of a new network, because its crash also stops the
    databases that a failover needs. Networks that already have several gateways keep their ranking.
minor_changes:
  - network, networks - the new option ``chassis_last`` gives gateways the lowest priorities.
