# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - logical_switch_port, topology - ``tag``, the VLAN that OpenStack writes to its ports directly, is an option and part of an export.
