# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: run_plan
  short_description: (internal) Summarize the changes of a playbook run
  version_added: 0.1.0
  description:
    - Combines the task results of the roles into a summary for the networks and each host. The C(site) playbook prints the summary and
      publishes it as the workflow artifact C(ovn_plan).
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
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
        - Inventory names of the hosts in the current run.
      type: list
      elements: str
      required: true
    networks_unchanged:
      description:
        - Report the networks as unchanged if no task applied them, because the survey found no difference.
      type: bool
      default: false

EXAMPLES: |
  - name: Summarize the changes of a playbook run
    ansible.builtin.debug:
      msg: "{{ (hostvars | overlay.ovn.run_plan(ansible_play_hosts_all)).lines }}"
    run_once: true

RETURN:
  _value:
    description:
      - C(changed) is true if anything changed. C(add), C(change) and C(destroy) count the affected network and host resources.
      - C(lines) is the printable summary, with the changes to networks and hosts, and the warnings.
      - If resources remain that the inventory does not list, C(orphans) contains them in the format of M(overlay.ovn.networks).
    type: dict
