# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - networks_info - the new option C(instances) finds the NICs of some instances, whatever networks they are in.
  - modules - take a quarter less time on the hosts, as Python compiles each of their files once there instead of twice.
  - playbooks - status.yml names chassis that the inventory does not know.
  - chassis role - the new variable ``ovn_chassis_force`` lets a host become another chassis; the module returns C(replaced).
  - chassis_removal - the new option C(missing_ok).
  - network role - the new variable ``ovn_networks_force`` removes networks with everything in them.
  - nics - the new option C(partial) attaches what can be attached and returns what cannot in C(left_out).
  - chassis - that ovn-controller waits for an ovn-northd of its own version (C(match_northd_version)) is told when it does not register.
  - site.yml - a playbook that imports it can be run for its other parts, by their tags or hosts.
  - chassis - the result has ``uplinks``, the ones that the host is wired to.
  - nics - the result has ``busy``, NICs whose TAP a virtual machine has open.
