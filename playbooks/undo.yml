# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Roll back a change to the networks: -e ovn_undo=last, or the name of an earlier change. Without ovn_undo, the history is listed.
#   -e ovn_undo_since=true     also roll back all later changes
#   -e ovn_undo_confirm=true   apply the rollback; by default it is only previewed, and --diff adds the database rows
# A rollback is recorded in the history, so it can be rolled back too.
# Revert the change in the inventory as well, or the next run of site.yml applies it again.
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
        common_playbook: undo

- name: Check the deployment of the hosts
  hosts: >-
    {{ [ovn_central_group | default('ovn_central')]
       + lookup('overlay.ovn._settings', 'contract.hooks:Hooks.refreshed_hosts')
       + lookup('overlay.ovn._settings', 'contract.hooks:Hooks.rollback_hosts') }}
  gather_facts: false
  strategy: *linear
  pre_tasks:
    - &start_play
      name: Verify that a host finished the previous play
      overlay.ovn._plan:
        step: plan.play_order.start
        remedy: >-
          Correct the error or start the lost host, and run the playbook without ovn_undo to list the history. Repeat the command only if
          the rollback is not listed, because ovn_undo=last would undo it.
      run_once: true
  tasks:
    - name: Check that no host serves another deployment
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: check_deployment
        rolespec_validate: false
  post_tasks:
    - &finish_play
      name: Record that a host finished this play
      overlay.ovn._plan:
        step: plan.play_order.finish
      run_once: true

- name: Roll back a network change
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  strategy: *linear
  pre_tasks: [*start_play]
  tasks:
    - name: Gather facts
      overlay.ovn._builtin:
        module: gather_facts
        args:
          gather_subset: ["!all", min, network]

    - name: Roll back the network change named in the variable ovn_undo
      ansible.builtin.import_role:
        name: overlay.ovn.network
        tasks_from: undo

    - name: Update the optional features that follow the stored networks
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: feature_event
      vars:
        common_event: rolled_back
      when: not ansible_check_mode and ovn_undo_confirm | default(false) | overlay.ovn._bool('ovn_undo_confirm')

    - name: Update the optional features that depend on networks and gateways
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: feature_event
      vars:
        common_event: networks_changed
      when: not ansible_check_mode and ovn_undo_confirm | default(false) | overlay.ovn._bool('ovn_undo_confirm')
  post_tasks: [*finish_play]

- name: Summarize the changes
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  strategy: *linear
  tasks:
    - name: Show and publish the summary
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: summary
