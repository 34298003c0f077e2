# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: pki_plan
  short_description: (internal) Select the CA host and the CAs to trust
  version_added: 0.1.0
  description:
    - Determines the signing and trusted certificate authorities (CAs) from the state of the central hosts. A new CA is trusted in addition
      to the previous ones.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: central, keeper, missed, force
  options:
    _input:
      description:
        - The results of a loop of M(overlay.ovn.pki_info) over the hosts that may store the CAs.
      type: list
      elements: dict
      required: true
    central:
      description:
        - Inventory names of the central hosts.
      type: list
      elements: str
      required: true
    keeper:
      description:
        - Inventory name of the desired CA host, or an empty string to select one automatically.
      type: str
      required: true
    missed:
      description:
        - Inventory names of the hosts that have certificates but are unreachable or excluded from the run.
      type: list
      elements: str
      required: true
    force:
      description:
        - Whether to allow a new CA even if some chassis will not receive its certificate.
      type: bool
      default: false

EXAMPLES: |
  - name: Select the CA host and the CAs to trust
    ansible.builtin.debug:
      msg: "{{ pki_info.results | overlay.ovn.pki_plan(groups.ovn_central, '', []) }}"

RETURN:
  _value:
    description:
      - C(faults) is an error message, or an empty string if there are no errors.
      - C(keeper) is the CA host, or is empty if that host is among the unreachable hosts (C(dead)). C(missing) is true if the CA host lacks
        a CA. C(former_keepers) lists previous CA hosts.
      - C(given) lists the names of user-supplied CAs.
      - C(signing) and C(trusted) contain the CA certificates for C(central) and C(chassis).
    type: dict
