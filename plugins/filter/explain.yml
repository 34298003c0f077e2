# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: explain
  short_description: say in words who reaches whom, and why not
  version_added: 0.1.0
  description:
    - Makes lines of text of what M(overlay.ovn.reachability) returns. The playbook C(explain) shows them.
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
        - The variables of all hosts, C(hostvars). They have what the playbook has asked the hosts.
      type: dict
      required: true
    system_ids:
      description:
        - What the chassis are called, by host.
      type: dict
      required: true
    central:
      description:
        - The central hosts, which keep the last changes.
      type: list
      elements: str
      required: true

EXAMPLES: |
  - name: Why does it not get through?
    ansible.builtin.debug:
      msg: "{{ found | overlay.ovn.explain(hostvars, hostvars | overlay.ovn.system_ids(groups.ovn_chassis), groups.ovn_central) }}"

RETURN:
  _value:
    description:
      - Whether each connection comes about. Of the first one also what to do, its entries, ports, flows, links and tunnels.
    type: list
    elements: str
