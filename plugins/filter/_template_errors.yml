# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _template_errors
  short_description: Validate role variables that are written to configuration files (internal)
  version_added: 0.1.0
  description:
    - Finds values that would be interpreted as syntax in a generated systemd, shell, nftables or NSD file.
    - This filter is internal to the roles of this collection and can change without notice.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  options:
    _input:
      description:
        - The role variables to validate, by name.
      type: dict
      required: true

EXAMPLES: |
  - name: Validate the listen addresses of the DNS server
    ansible.builtin.debug:
      msg: "{{ {'ovn_dns_addresses': ['198.18.0.1']} | overlay.ovn._template_errors }}"

RETURN:
  _value:
    description:
      - An error message that lists the invalid values, or an empty string if all values are valid.
    type: str
