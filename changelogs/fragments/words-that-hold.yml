# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - uplink role - an uplink whose ``parent`` is ``none`` is not wired to any host.
  - network, networks, uplink role - the least ``mtu`` of an uplink is 576, as for the hosts.
  - network_nic - ``force`` did nothing and is gone. A NIC that others are nested in goes after them, or with them in one ``networks`` task.
