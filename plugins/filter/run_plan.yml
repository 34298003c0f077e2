# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: run_plan
  short_description: see what a run of the roles changed
  version_added: 0.1.0
  description:
    - The summaries of the tasks of this collection's roles, put together for the networks and for each host.
    - The playbook C(site) shows it at its end, and hands it to workflows as C(ovn_plan).
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: hosts, networks_unchanged
  options:
    _input:
      description:
        - The variables of all hosts, C(hostvars).
      type: dict
      required: true
    hosts:
      description:
        - The hosts that the run was for.
      type: list
      elements: str
      required: true
    networks_unchanged:
      description:
        - Report the networks as unchanged if no task applied them, because the survey found no difference.
      type: bool
      default: false

EXAMPLES: |
  - name: Say what this run changed
    ansible.builtin.debug:
      msg: "{{ (hostvars | overlay.ovn.run_plan(ansible_play_hosts_all)).lines }}"
    run_once: true

RETURN:
  _value:
    description:
      - Whether anything C(changed); how many things were there to C(add), to C(change) and to C(destroy), entries of the networks and
        what is on hosts; and the C(lines) that say so.
      - There is a line for the networks, one for each host on which something changed, 20 at most, and one that counts the others.
      - If resources remain that the inventory does not list, C(orphans) contains them in the format of M(overlay.ovn.networks).
    type: dict
