# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - ovs_bridge, ovs_port, ovs_bond - ``unset`` takes values back to Open vSwitch's defaults.
  - ovs_bond - ``interface_type`` and ``interface_options`` for members that are no links of the kernel, such as DPDK's.
  - nic, nics - the host's end of a NIC is taken out of a Linux bridge that somebody put it into.
