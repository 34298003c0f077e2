# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - >-
    network_forward - the new option ``host`` publishes TCP and UDP ports on a gateway host's own address, if the uplink is a managed
    bridge. The ``site`` playbook configures the host with the new ``published_ports`` role and module.
  - >-
    instance_nic role, network_nic - the new option ``migrate_to`` prepares the live migration of a virtual machine, so that traffic follows
    it without a playbook run.
  - nic, nics - the new option ``require_unused`` keeps a TAP device that a virtual machine has open from being deleted.
bugfixes:
  - chassis_removal, networks, reachability - a ``requested_chassis`` that lists several chassis is no longer treated as one name.
