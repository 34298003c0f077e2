# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: northbound_hosts
  short_description: (internal) Rank the central hosts that can run northbound tasks
  version_added: 0.1.0
  description:
    - Uses the facts gathered so far to avoid central hosts that are down or have no databases yet.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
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
        - Inventory names of the central hosts.
      type: list
      elements: str
      required: true
    lost:
      description:
        - Inventory names of the hosts that are unreachable in this run, even if cached facts exist for them.
      type: list
      elements: str
      default: []

EXAMPLES: |
  - name: Rank the central hosts that can run northbound tasks
    ansible.builtin.debug:
      msg: "{{ (hostvars | overlay.ovn.northbound_hosts(groups.ovn_central)).hosts | first }}"

RETURN:
  _value:
    description:
      - C(hosts) lists all central hosts, starting with those that are reachable and have the databases.
      - C(found) is true if the first host is known to have the OVN packages. C(missing) is true if some hosts are reachable but none of
        them has the databases.
    type: dict
