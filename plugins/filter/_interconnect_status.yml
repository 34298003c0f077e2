# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _interconnect_status
  short_description: Summarize the state of the interconnection (internal)
  version_added: 0.1.0
  description:
    - This filter is internal to the roles of this collection and may change without notice.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: daemon, peerings, outputs
  options:
    _input:
      description:
        - The results of a loop that ran M(overlay.ovn.interconnect_database_info) on each database host.
      type: list
      elements: dict
      required: true
    daemon:
      description:
        - The result of the command that read the status of ovn-ic.
      type: dict
      required: true
    peerings:
      description:
        - The result of M(overlay.ovn.interconnect_info).
      type: dict
      required: true
    outputs:
      description:
        - The output of the command that read the status of ovn-ic, by central host.
      type: dict
      required: true

EXAMPLES: |
  - name: Summarize the state of the interconnection
    ansible.builtin.debug:
      msg: "{{ info.results | overlay.ovn._interconnect_status(daemon, peerings, {'host1': daemon.stdout}) }}"

RETURN:
  _value:
    description:
      - The C(lines) and C(findings) for the status playbook.
    type: dict
