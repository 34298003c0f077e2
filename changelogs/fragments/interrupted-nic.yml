# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - nic, nics - an interrupted task no longer leaves behind an interface named ``old...`` that later tasks cannot delete.
  - >-
    nic, nics, uplink, external_ports - on a busy host with the userspace datapath, an interface that a task recreates for an existing
    port, for example after a reboot, no longer stays down.
