# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: explain
  short_description: (internal) Format a connection trace as a report
  version_added: 0.1.0
  description:
    - Converts a result of M(overlay.ovn.reachability) to the text that the C(explain) playbook prints.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: hostvars, system_ids, central
  options:
    _input:
      description:
        - The result of M(overlay.ovn.reachability) for one expectation, with O(overlay.ovn.reachability#module:details).
      type: dict
      required: true
    hostvars:
      description:
        - The C(hostvars) variable, including the host state that the C(explain) playbook registered.
      type: dict
      required: true
    system_ids:
      description:
        - The system IDs of the chassis, by host name.
      type: dict
      required: true
    central:
      description:
        - Inventory names of the central hosts, which store the history of recent changes.
      type: list
      elements: str
      required: true

EXAMPLES: |
  - name: Format a connection trace as a report
    ansible.builtin.debug:
      msg: "{{ found | overlay.ovn.explain(hostvars, hostvars | overlay.ovn.system_ids(groups.ovn_chassis), groups.ovn_central) }}"

RETURN:
  _value:
    description:
      - Report lines with the verdict for each connection. For the first connection, the report adds a suggested action and the related
        configuration, ports, flows, interfaces and tunnels.
    type: list
    elements: str
