# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Warn about input that has no effect in this play
  overlay.ovn._plan:
    step: plan.role_review.enter
  register: __common_entered  # noqa: var-naming[no-role-prefix]
  when: __common_play is not defined

- name: Find the evacuated hosts, unless the playbook already did
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: read_site_state
  when: lookup('overlay.ovn._settings', 'plan.role_review:Preparation.reads_state')

- name: Configure ovn-northd
  ansible.builtin.import_tasks: northd.yml

# The site playbook validates the variables once for all hosts, and includes apply.yml directly.
- name: Apply the network configuration
  ansible.builtin.import_tasks: apply.yml

- name: Save the diagram of a dry run
  ansible.builtin.import_tasks: graph.yml
