# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - >-
    decommission playbook - if a central host had failed or was unreachable, and the gateways were not moved, the playbook could still remove
    the uplinks and stop ovn-controller on the hosts, even on an active gateway. It now leaves them unchanged.
