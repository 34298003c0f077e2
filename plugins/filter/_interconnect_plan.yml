# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _interconnect_plan
  short_description: Plan the changes to the interconnection database hosts (internal)
  version_added: 0.1.0
  description:
    - This filter is internal to the roles of this collection and may change without notice.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: hostvars, request
  options:
    _input:
      description:
        - The results of a loop that ran M(overlay.ovn.interconnect_database_info) on each database host.
      type: list
      elements: dict
      required: true
    hostvars:
      description:
        - The variables of all hosts.
      type: dict
      required: true
    request:
      description:
        - The site's name and CA certificates, and whether to renew certificates and convert schemas.
      type: dict
      required: true

EXAMPLES: |
  - name: Plan the changes to the interconnection database hosts
    ansible.builtin.debug:
      msg: "{{ info.results | overlay.ovn._interconnect_plan(hostvars, request) }}"

RETURN:
  _value:
    description:
      - The validation C(errors), the module C(calls) in order, and the C(endpoints) and C(ca_certs) for clients.
    type: dict
