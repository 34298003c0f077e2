# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - network, networks, ``ovn_networks`` - the new option ``provider`` attaches instances directly to the physical network of an uplink, with
    ACLs. They use its DHCP server or static addresses, and receive its broadcasts and multicasts.
