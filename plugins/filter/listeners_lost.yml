# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: listeners_lost
  short_description: (internal) List the southbound listeners that a change would close
  version_added: 0.1.0
  description:
    - Compares the current and desired listeners of the southbound database. A listener is not reported if its port stays open on all
      addresses.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: wanted, addresses
  options:
    _input:
      description:
        - State of the southbound database, as returned by M(overlay.ovn.cluster_info).
      type: dict
      required: true
    wanted:
      description:
        - Listeners that the central role will configure. Unmanaged C(Connection) rows are assumed to remain.
      type: list
      elements: str
      required: true
    addresses:
      description:
        - IP addresses of the database host. Listeners on other addresses are ignored, because no client can be using them. With an empty
          list, all listeners are considered.
      type: list
      elements: str
      default: []

EXAMPLES: |
  - name: List the southbound listeners that a change would close
    ansible.builtin.debug:
      msg: "{{ here.databases[1] | overlay.ovn.listeners_lost(['pssl:6642:198.18.0.11']) }}"

RETURN:
  _value:
    description:
      - The listeners that would be closed, in their original notation.
    type: list
    elements: str
