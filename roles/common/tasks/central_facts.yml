# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Where detection found no configured host, the facts also show which central hosts are reachable.
- name: Gather facts from central hosts whose addresses are not in the inventory
  overlay.ovn._builtin:
    module: setup
    args:
      gather_subset: ["!all", min, network]
  when: >-
    not __common_db.detected.host | default('') or not __common_db.central.addresses[inventory_hostname]
    or inventory_hostname in __common_hosts.chassis and not (hostvars | overlay.ovn._chassis_identities([inventory_hostname]))[0].encap_ips
