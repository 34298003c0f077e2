# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Nothing here modifies a host or a database.
- name: Gather facts
  overlay.ovn._plan:
    step: plan.hosts.gather

- name: Validate privileges, and references between uplinks, networks, instances and hosts
  overlay.ovn._plan:
    step: plan.survey.validate
  run_once: true

- name: Read the state of the database cluster and the CAs from the central hosts
  overlay.ovn._plan:
    step: plan.survey.read
  when: ansible_run_tags is not subset(['uplinks', 'networks', 'nics'])

- name: Validate the network and NIC configuration
  ansible.builtin.import_role:
    name: overlay.ovn.network
    tasks_from: validate
  run_once: true

# The additional items read the hosts that optional features reach by delegation.
- name: Select which settings to compare with the inventory on each host
  overlay.ovn._plan:
    step: plan.survey.select
    delegate: "{{ __survey_delegate }}"
  loop: "{{ [{}] + query('overlay.ovn._settings', 'contract.hooks:Hooks.delegates')[0] }}"
  loop_control:
    loop_var: __survey_delegate
    label: "{{ __survey_delegate.feature | default('site') }}"
  delegate_to: "{{ __survey_delegate.host | default(inventory_hostname) }}"
  run_once: true

- name: Compare packages, services, files, certificates and interfaces with the inventory
  overlay.ovn._plan:
    step: plan.survey.compare

- name: Determine which roles must run on which hosts
  overlay.ovn._plan:
    step: plan.site.create
  run_once: true
