# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: status
  short_description: (internal) Build the status report of an OVN deployment
  version_added: 0.1.0
  description:
    - Converts a result of M(overlay.ovn.networks_info) to the tables and the list of problems that the C(status) playbook prints.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: hostvars, central, chassis, clients
  options:
    _input:
      description:
        - The result of M(overlay.ovn.networks_info) with O(overlay.ovn.networks_info#module:sb_connection).
      type: dict
      required: true
    hostvars:
      description:
        - The C(hostvars) variable.
      type: dict
      required: true
    central:
      description:
        - Inventory names of the central hosts.
      type: list
      elements: str
      required: true
    chassis:
      description:
        - The hosts that should be registered as chassis.
      type: list
      elements: str
      required: true
    clients:
      description:
        - Inventory names of the hosts that have certificates but are neither central nor chassis hosts.
      type: list
      elements: str
      default: []
    ignore:
      description:
        - The IDs of the health checks whose findings do not count as problems.
      type: list
      elements: str
      default: []
    backup_max_age:
      description:
        - The maximum age, in hours, of the newest backup on each central host. V(0) sets no limit.
      type: float
      default: 0

EXAMPLES: |
  - name: Fail if the deployment has problems
    ansible.builtin.assert:
      that: report.faults | length == 0
      fail_msg: "{{ report.lines + report.faults }}"
    vars:
      report: "{{ info | overlay.ovn.status(hostvars, groups.ovn_central, groups.ovn_chassis) }}"

RETURN:
  _value:
    description:
      - C(lines) contains the tables of chassis, networks, NICs and pings, and C(faults) one message per problem that is not a warning.
      - C(problems) contains the findings grouped by cause, with their check IDs. C(health) contains the findings as structured data.
    type: dict
