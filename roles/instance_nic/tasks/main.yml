# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check that no host serves another deployment, unless the playbook already did
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: check_deployment
  when: lookup('overlay.ovn._settings', 'plan.deployment:Verification.pending')

# The collection's playbooks validate the variables once for all hosts, and include apply.yml directly.
- name: Create and attach instance NICs
  ansible.builtin.import_tasks: apply.yml
