# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Restore both databases from a backup created by backup.yml: -e ovn_restore_backup=NAME (or last). Without a name, it lists the backups.
# The playbook shows which rows would be deleted, recreated or reverted. To restore, add -e ovn_central_confirm=true.
# Rows keep their UUIDs, and traffic keeps flowing. The central hosts may be newly installed. Repeat an interrupted run.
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
        common_playbook: central_restore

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

- name: Plan the database restore
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  strategy: *linear
  any_errors_fatal: true
  pre_tasks: [*start_play]
  tasks:
    - name: Select the backup and preview the changes
      ansible.builtin.import_role:
        name: overlay.ovn.central
        tasks_from: restore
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
      vars:
        common_backups: "{{ __central_sources.sources | default([]) }}"

    - name: Issue host certificates
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: issue_certificates
  post_tasks: [*finish_play]

- name: Restore the databases
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  strategy: *linear
  any_errors_fatal: true
  pre_tasks: [*start_play]
  tasks:
    - name: Rebuild the databases from the backup
      ansible.builtin.import_role:
        name: overlay.ovn.central
        tasks_from: rebuild

    - name: Adapt the restored databases to the optional features in use
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: feature_event
      vars:
        common_event: restored
      when: not ansible_check_mode

    - name: Update the optional features that follow the stored networks
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: feature_event
      vars:
        common_event: rolled_back
      when: not ansible_check_mode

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
