# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _central_results
  short_description: Collect the survey results of the central hosts (internal)
  version_added: 0.1.0
  description:
    - This filter is internal to the roles of this collection and may change without notice.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: hosts, kind
  options:
    _input:
      description:
        - The variables of all hosts, C(hostvars).
      type: dict
      required: true
    hosts:
      description:
        - The hosts whose results are needed.
      type: list
      required: true
    kind:
      description:
        - The type of check, such as C(cluster_info).
      type: str
      required: true

EXAMPLES: |
  - name: Collect the survey results of the central hosts
    ansible.builtin.debug:
      msg: "{{ hostvars | overlay.ovn._central_results(groups.ovn_central, 'cluster_info') }}"

RETURN:
  _value:
    description:
      - One result per host, with the host name in C(item). The list is empty if any host has no result.
    type: list
