# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: anonymous_peers
  short_description: (internal) Find DNS zone transfer peers that have no access restriction
  version_added: 0.1.0
  description:
    - Finds the zone transfer peers that have neither an IP address nor a TSIG key.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  options:
    _input:
      description:
        - DNS zones, in the format of C(ovn_dns_zones).
      type: list
      elements: dict
      required: true

EXAMPLES: |
  - name: Find DNS zone transfer peers that have no access restriction
    ansible.builtin.debug:
      msg: "{{ ovn_dns_zones | overlay.ovn.anonymous_peers }}"

RETURN:
  _value:
    description:
      - The zone name and peer name of each unrestricted peer.
    type: list
    elements: str
