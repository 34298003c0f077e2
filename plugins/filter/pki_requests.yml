# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: pki_requests
  short_description: (internal) Group certificate signing requests by CA
  version_added: 0.1.0
  description:
    - Builds signing requests with the public keys that the hosts returned and the names from the inventory, so a host cannot obtain a
      certificate for another host.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  options:
    _input:
      description:
        - The results of a loop of M(overlay.ovn.pki_certificate), by host name. Each loop item must have C(name), C(common_name) and
          C(names).
      type: dict
      required: true

EXAMPLES: |
  - name: Group certificate signing requests by CA
    ansible.builtin.debug:
      msg: "{{ {inventory_hostname: certificates.results} | overlay.ovn.pki_requests }}"

RETURN:
  _value:
    description:
      - The value for O(overlay.ovn.pki_authority#module:requests), by CA name.
    type: dict
