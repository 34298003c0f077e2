# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check that no host serves another deployment, unless the playbook already did
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: check_deployment
  when: lookup('overlay.ovn._settings', 'plan.deployment:Verification.pending')

# The collection's playbooks validate the variables once for all hosts, and include apply.yml directly.
# With an import, a condition that excludes the first host would skip the tasks that run once.
- name: Create and attach instance NICs
  ansible.builtin.include_tasks: per_host.yml

- name: Describe the NICs of the host in the variable ovn_attached_nics
  ansible.builtin.set_fact:
    ovn_attached_nics: "{{ lookup('overlay.ovn._settings', 'settings.nics:HostNics.attached') }}"  # noqa: var-naming[no-role-prefix]
