# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - >-
    decommission playbook - if a central host was unreachable and the gateways could not be moved, the playbook still removed the uplinks
    and stopped ovn-controller on the hosts, even on a last gateway. It now leaves them unchanged.
