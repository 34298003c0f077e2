# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: distribution_faults
  short_description: see on which hosts the roles cannot work
  version_added: 0.1.0
  description:
    - Whether the roles know the packages and services of hosts, or need not.
    - The roles of this collection use it, see P(overlay.ovn.preflight#role).
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: hosts, central, known
  options:
    _input:
      description:
        - The variables of all hosts, C(hostvars).
      type: dict
      required: true
    hosts:
      description:
        - The hosts to look at.
      type: list
      elements: str
      required: true
    central:
      description:
        - The hosts in the group of central hosts.
      type: list
      elements: str
      required: true
    known:
      description:
        - The distributions that the roles have names for.
      type: list
      elements: str
      required: true

EXAMPLES: |
  - name: Show it
    ansible.builtin.debug:
      msg: "{{ hostvars | overlay.ovn.distribution_faults(ansible_play_hosts, groups.ovn_central, ['Debian']) }}"

RETURN:
  _value:
    description:
      - All faults in one text, which is empty where there is none.
    type: str
