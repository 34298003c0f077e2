# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - instance_nic role - the ``host`` of a virtual machine can be a list. It can then migrate between these hosts, or start on another one
    after a crash, without a playbook run. ``status`` shows where it is, and has the new check ``nic-multiple-hosts``.
  - networks_info - return ``requested_chassis`` and ``bindings`` for a NIC with several requested chassis.
  - nic, nics - add the option ``warn_if_missing``.
  - The manual shows how Ansible reaches instances through a jump namespace.
bugfixes:
  - networks_info, chassis_info, reachability and the event source - a port that works on the second or a later one of its requested chassis
    is no longer reported as down.
breaking_changes:
  - Load balancers no longer check the health of a NIC with several chassis in ``requested_chassis``, and warn about that. The check took a
    working backend offline on every chassis but the first. Such a backend now always receives traffic. To keep its health check, request
    only one chassis.
