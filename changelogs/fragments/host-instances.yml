# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - instance_nic role - the variable ``ovn_attached_nics`` gives later tasks the addresses, MAC address and interface of each NIC.
  - network role - warn about the resource lists of other hosts of the play, which the role ignores.
bugfixes:
  - instance_nic role - apply the ``ovn_instances`` of every host that runs the role, and reject conflicting definitions. The role used
    only the list of the first host.
