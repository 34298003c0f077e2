# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - networks - a rollback of several changes also removes a network's first gateways if an earlier one of them changed the same network.
  - networks_info - report a damaged network instead of crashing if it has a NIC with an external address and an automatic listen address.
