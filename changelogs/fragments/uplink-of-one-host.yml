# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - chassis_membership - with ``state=absent``, ``networks`` are the only ones that the chassis leaves.
  - unwired_gateways - the new filter names gateways of networks whose uplink their host is not to have.
