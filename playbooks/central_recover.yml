# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Recover from quorum loss, when half or more of the RAFT members are permanently lost. First delete those hosts from ovn_central, and
# keep them powered off. The playbook shows whose data it would use and what may be lost.
# To recover, add -e ovn_central_confirm=true. Afterwards run site.yml.
- name: Validate the command-line options and inventory groups
  hosts: "{{ lookup('overlay.ovn._settings', 'hosts.everyone') }}"
  tags: [always]
  gather_facts: false
  strategy: &linear "{{ lookup('overlay.ovn._settings', 'run.strategy') }}"
  tasks:
    - name: Validate tags, host limit and inventory groups
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: selected
      vars:
        common_playbook: central_recover

- name: Gather host facts
  hosts: &certified >-
    {{ [ovn_central_group | default('ovn_central'), ovn_chassis_group | default('ovn_chassis')]
       + lookup('overlay.ovn._settings', 'contract.hooks:Hooks.clients')
       + groups[ovn_clients_group | default('ovn_clients')] | default([]) }}
  gather_facts: false
  strategy: *linear
  pre_tasks:
    - &start_play
      name: Verify that a host finished the previous play
      overlay.ovn._plan:
        step: plan.play_order.start
      run_once: true
  tasks:
    - name: Gather facts
      overlay.ovn._builtin:
        module: gather_facts
        args:
          gather_subset: ["!all", min, network]
  post_tasks:
    - name: Record that a host finished this play, and require a central host for the next one
      overlay.ovn._plan:
        step: plan.play_order.finish
        next_group: ovn_central
      run_once: true

- name: Plan the recovery of database clusters that lost their quorum
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  strategy: *linear
  any_errors_fatal: true
  pre_tasks: [*start_play]
  tasks:
    - name: Select the database cluster members that have the most recent data
      ansible.builtin.import_role:
        name: overlay.ovn.central
        tasks_from: recover
  post_tasks:
    - &finish_play
      name: Record that a host finished this play
      overlay.ovn._plan:
        step: plan.play_order.finish
      run_once: true

# Central hosts may be new, and the one that had the authorities may be lost.
- name: Configure TLS certificates
  hosts: *certified
  gather_facts: false
  strategy: *linear
  any_errors_fatal: true
  pre_tasks: [*start_play]
  tasks:
    - name: Check that no host serves another deployment
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: check_deployment
        rolespec_validate: false

    - name: Issue host certificates
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: issue_certificates
  post_tasks: [*finish_play]

- name: Rebuild the databases
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  strategy: *linear
  any_errors_fatal: true
  pre_tasks: [*start_play]
  tasks:
    - name: Rebuild the database clusters from the members with the most recent data
      ansible.builtin.import_role:
        name: overlay.ovn.central
        tasks_from: rebuild

    - name: Update the optional features that depend on networks and gateways
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: feature_event
      vars:
        common_event: networks_changed
      when: not ansible_check_mode
  post_tasks: [*finish_play]

- name: Summarize the changes
  hosts: *certified
  gather_facts: false
  strategy: *linear
  tasks:
    - name: Show and publish the summary
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: summary
