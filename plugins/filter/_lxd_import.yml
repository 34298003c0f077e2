# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _lxd_import
  short_description: Convert the configuration of LXD or Incus to inventory variables (internal)
  version_added: 0.1.0
  description:
    - This filter is internal to the roles of this collection and may change without notice.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: hosts, chassis, managed_bridges, directory
  options:
    _input:
      description: The variables of all hosts, C(hostvars).
      type: dict
      required: true
    hosts:
      description: The hosts that have a result of M(overlay.ovn.lxd_info) in the variable C(__lxd_info).
      type: list
      elements: str
      required: true
    chassis:
      description: All chassis hosts of the inventory.
      type: list
      elements: str
      required: true
    managed_bridges:
      description: Whether to import bridge uplinks as bridges that the collection creates.
      type: bool
      required: true
    directory:
      description: The output directory on the Ansible controller, which may contain an earlier import.
      type: str
      required: true

EXAMPLES: |
  - name: Convert the configuration of LXD or Incus
    ansible.builtin.set_fact:
      imported: "{{ hostvars | overlay.ovn._lxd_import(groups.ovn_lxd, groups.ovn_chassis, false, 'lxd-import') }}"

RETURN:
  _value:
    description: The output C(files) by name, the C(unmapped) keys, the C(blockers) of a takeover and the C(report), or only an C(error).
    type: dict
