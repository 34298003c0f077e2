# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# To be run on the central hosts. Puts the hosts into the group ovn_touched that have NICs of the instances ovn_only, or are to have them,
# for the plays that follow.
- name: Check that every instance named in the variable ovn_only is defined
  ansible.builtin.assert:
    that:
      - __common_run.only | length > 0
      - __common_unknown | length == 0
    fail_msg: >-
      {{ 'ovn_only: not found in ovn_instances: ' ~ __common_unknown | join(', ') if __common_run.only else 'ovn_only is required' }}.
      Select instances with -e ovn_only=INSTANCE[,INSTANCE]. To delete an instance's NICs, keep it in ovn_instances with state: absent.
      Nothing was changed.
    quiet: true
  run_once: true
  vars:
    __common_unknown: "{{ __common_run.only | difference(__common_input_instances | map(attribute='name')) }}"

- name: Look up the current host of each selected instance
  ansible.builtin.import_tasks: read_site.yml

- name: Select the hosts that run the instances named in the variable ovn_only
  ansible.builtin.add_host:
    name: "{{ item }}"
    groups: ovn_touched
  loop: "{{ __common_assigned.nics | overlay.ovn.hosts_of_nics(__common_nic_places, __common_identities) }}"
  changed_when: false

- name: Store the current network configuration as facts on the selected hosts
  ansible.builtin.set_fact:
    __common_remembered: "{{ __common_remembered }}"
    __common_evacuated: "{{ __common_evacuated }}"
    # Results of an earlier import of the site playbook do not apply to this run.
    __network_made: {}  # noqa: var-naming[no-role-prefix]
    __network_pruned_nics: []  # noqa: var-naming[no-role-prefix]
  loop: "{{ groups.ovn_touched }}"
  delegate_to: "{{ item }}"
  delegate_facts: true
