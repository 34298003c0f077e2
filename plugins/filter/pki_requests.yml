# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: pki_requests
  short_description: see what the authorities are to sign
  version_added: 0.1.0
  description:
    - Keys are taken from what hosts have answered, names from what they were asked. So no host gets the certificate of another.
    - The role P(overlay.ovn.pki#role) uses it.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  options:
    _input:
      description:
        - By host, the results of a loop of M(overlay.ovn.pki_certificate), whose items have C(name), C(common_name) and C(names).
      type: dict
      required: true

EXAMPLES: |
  - name: Show it
    ansible.builtin.debug:
      msg: "{{ {inventory_hostname: asked.results} | overlay.ovn.pki_requests }}"

RETURN:
  _value:
    description:
      - By the name of the authority, O(overlay.ovn.pki_authority#module:requests).
    type: dict
