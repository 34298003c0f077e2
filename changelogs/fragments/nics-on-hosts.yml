# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
major_changes:
  - nics - the new module attaches any number of instances of a host in one task and one transaction.
minor_changes:
  - nic - with ``type`` ``tap`` it makes the TAP of a virtual machine, with ``representor`` it attaches the interface that stands for a
    virtual function, with ``nested`` it makes nothing.
  - nic - ``netns`` may be a container, by its id or by its name.
  - nic - the host's end has a queue as long as the integration bridge's.
  - nic - with ``wait`` it waits until ovn-controller has brought the NIC up.
