# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _survey_scope
  short_description: Select the roles whose checks run on each host (internal)
  version_added: 0.1.0
  description:
    - This filter is internal to the roles of this collection and may change without notice.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: site
  options:
    _input:
      description:
        - The variables of all hosts, C(hostvars).
      type: dict
      required: true
    site:
      description:
        - The hosts and tags of this run, and the state of the database cluster and the CAs.
      type: dict
      required: true

EXAMPLES: |
  - name: Select the roles whose checks run on each host
    ansible.builtin.debug:
      msg: "{{ hostvars | overlay.ovn._survey_scope(site) }}"

RETURN:
  _value:
    description:
      - The C(hosts) that each role applies to, and the roles (C(stages)) whose checks run on each host.
    type: dict
