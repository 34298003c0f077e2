# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - >-
    network_nic, networks - an instance on a further host of its list, or on the destination of a migration, now follows a gateway failover
    before OVN 24.03.5 too. Each such host gets a witness port, and so loads the network's flows before the instance arrives.
