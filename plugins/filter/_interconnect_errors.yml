# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _interconnect_errors
  short_description: Validate the interconnection settings (internal)
  version_added: 0.1.0
  description:
    - This filter is internal to the roles of this collection and may change without notice.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: hostvars, settings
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
    settings:
      description:
        - The site's interconnection settings, networks and hosts.
      type: dict
      required: true

EXAMPLES: |
  - name: Validate the interconnection settings
    ansible.builtin.debug:
      msg: "{{ info.results | overlay.ovn._interconnect_errors(hostvars, settings) }}"

RETURN:
  _value:
    description:
      - One message with all validation errors, or an empty string.
    type: str
