# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - instance_nic - the ports of all NICs are one transaction, and all NICs of a host are one task, which waits until they are up and names
    those that are not.
  - instance_nic - an instance whose ``host`` changes is moved. The port goes over when the new host has attached it, and then the old
    host lets go.
  - instance_nic - NICs of virtual machines, ``type`` ``tap``; ``host_name`` names the end on the host.
  - networks - returns ``network_nics``, what hosts need to attach the NICs.
  - network_nic, networks - with ``state=absent`` and ``requested_chassis`` a NIC stays that asks for another chassis by now.
