# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Apply only the NICs of selected instances, which is faster than site.yml: -e ovn_only=c17 (or c17,c18)
# The NICs are attached, updated, moved or (with state: absent in ovn_instances) deleted. Their networks, ACLs and chassis must
# already exist. Other inventory changes are not applied until site.yml runs.
# rolespec_validate is off to save time: the imported task files have no argument specification to validate.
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
        rolespec_validate: false
      vars:
        common_playbook: instances
        common_needs_tunnels: false

- name: Find the hosts of the selected instances
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  strategy: *linear
  pre_tasks:
    - &start_play
      name: Verify that a host finished the previous play
      overlay.ovn._plan:
        step: plan.play_order.start
      run_once: true
  tasks:
    - name: Validate the inventory and look up the instances named in the variable ovn_only
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: only
        rolespec_validate: false
  post_tasks:
    - &finish_play
      name: Record that a host finished this play
      overlay.ovn._plan:
        step: plan.play_order.finish
      run_once: true

- name: Check the deployment of the hosts
  vars: {__common_play: instances}
  hosts: >-
    {{ [ovn_central_group | default('ovn_central')] + lookup('overlay.ovn._settings', 'settings.work:Work.pattern')
       + lookup('overlay.ovn._settings', 'contract.hooks:Hooks.refreshed_hosts') }}
  gather_facts: false
  strategy: *linear
  pre_tasks: [*start_play]
  tasks:
    - name: Require a confirmation for ovn_state=absent
      overlay.ovn._plan:
        step: plan.deletion.require_confirmation
      run_once: true

    - name: Check that no host serves another deployment
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: check_deployment
        rolespec_validate: false
  post_tasks: [*finish_play]

- name: Configure instance NICs
  vars: {__common_play: instances}
  hosts: "{{ lookup('overlay.ovn._settings', 'settings.work:Work.pattern') }}"
  gather_facts: false
  strategy: *linear
  pre_tasks: [*start_play]
  tasks:
    - name: Apply the NICs and the changes that depend on them
      block:
        - name: Create and attach instance NICs
          ansible.builtin.import_role:
            name: overlay.ovn.instance_nic
            tasks_from: apply
            rolespec_validate: false

        - name: Record that the host finished its planned work
          overlay.ovn._plan:
            step: plan.summary.record_progress
      # The database has changed even if a NIC could not be attached.
      always:
        - name: Update the optional features that depend on NICs
          ansible.builtin.import_role:
            name: overlay.ovn.common
            tasks_from: feature_event
            rolespec_validate: false
          vars:
            common_event: networks_changed
  post_tasks: [*finish_play]

- name: Summarize the changes
  vars: {__common_play: summary}
  hosts: "{{ lookup('overlay.ovn._settings', 'settings.work:Work.pattern') }}"
  gather_facts: false
  strategy: *linear
  tasks:
    - name: Show and publish the summary
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: summary
        rolespec_validate: false
