# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: pki_plan
  short_description: see who signs certificates, and whom hosts trust
  version_added: 0.1.0
  description:
    - It follows from what the central hosts have. A new authority is trusted beside those before it.
    - The role P(overlay.ovn.pki#role) uses it.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: central, keeper, missed, force
  options:
    _input:
      description:
        - The results of a loop of M(overlay.ovn.pki_info) over the hosts that may keep the authorities.
      type: list
      elements: dict
      required: true
    central:
      description:
        - The central hosts.
      type: list
      elements: str
      required: true
    keeper:
      description:
        - The host that is to keep the authorities, or an empty text.
      type: str
      required: true
    missed:
      description:
        - The hosts with certificates that the run does not reach.
      type: list
      elements: str
      required: true
    force:
      description:
        - Whether chassis may miss a new authority.
      type: bool
      default: false

EXAMPLES: |
  - name: Show it
    ansible.builtin.debug:
      msg: "{{ seen.results | overlay.ovn.pki_plan(groups.ovn_central, '', []) }}"

RETURN:
  _value:
    description:
      - What is against it in C(faults), a text that is empty where nothing is.
      - The C(keeper), which is empty where it is among the C(dead), whether authorities are C(missing) there, and C(former_keepers).
      - C(given) are the names of those that are the user's own.
      - C(signing) and C(trusted) have the certificates of authorities, for C(central) and for C(chassis).
    type: dict
