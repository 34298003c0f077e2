# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: northbound_hosts
  short_description: see which central hosts northbound tasks can run on
  version_added: 0.1.0
  description:
    - Of several central hosts one may be down, or new and without databases. This tells by what a run has seen of them.
    - The roles of this collection use it, see P(overlay.ovn.network#role).
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: hosts, lost
  options:
    _input:
      description:
        - The variables of all hosts, C(hostvars).
      type: dict
      required: true
    hosts:
      description:
        - The central hosts.
      type: list
      elements: str
      required: true
    lost:
      description:
        - Hosts that did not answer in this run. Facts of them may be left in a cache.
      type: list
      elements: str
      default: []

EXAMPLES: |
  - name: Show it
    ansible.builtin.debug:
      msg: "{{ (hostvars | overlay.ovn.northbound_hosts(groups.ovn_central)).hosts | first }}"

RETURN:
  _value:
    description:
      - C(hosts) are all of them, those first that answer and have the databases. C(found) is whether the first is known to
        have OVN's packages. C(missing) is whether some answer, and none of these has
        the databases yet.
    type: dict
