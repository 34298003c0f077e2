# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Replace the keys and certificates of all hosts without dropping connections. Repeat an interrupted run.
# After a host was compromised, add -e ovn_rotate=authorities to replace the CAs too, which invalidates all previous certificates.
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
        common_playbook: rotate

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

    - name: Check that no host serves another deployment
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: check_deployment
        rolespec_validate: false
  post_tasks:
    - name: Record that a host finished this play, and require a central host for the next one
      overlay.ovn._plan:
        step: plan.play_order.finish
        next_group: ovn_central
      run_once: true

- name: Check the health of the OVN databases
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  strategy: *linear
  any_errors_fatal: true
  pre_tasks: [*start_play]
  tasks:
    - name: Require all RAFT members to be healthy
      ansible.builtin.import_role:
        name: overlay.ovn.central
        tasks_from: whole

    - name: Verify that optional features are ready for the rotation
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: feature_event
      vars:
        common_event: before_rotation
  post_tasks:
    - &finish_play
      name: Record that a host finished this play
      overlay.ovn._plan:
        step: plan.play_order.finish
      run_once: true

- name: Rotate TLS certificates
  hosts: *certified
  gather_facts: false
  strategy: *linear
  any_errors_fatal: true
  pre_tasks: [*start_play]
  tasks:
    - name: Replace the TLS keys and certificates
      ansible.builtin.import_role:
        name: overlay.ovn.pki
        tasks_from: rotate
  post_tasks: [*finish_play]

# Before the database servers restart, because a client would try to reconnect with its previous certificate.
- name: Load the new certificates into database clients
  hosts: *certified
  gather_facts: false
  strategy: *linear
  pre_tasks: [*start_play]
  tasks:
    - name: Update the optional features that connect to the databases
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: feature_event
      vars:
        common_event: certificates_rotated
  post_tasks: [*finish_play]

# A server never forgets an authority that it has trusted.
- name: Restart central services after a CA rotation
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  strategy: *linear
  any_errors_fatal: true
  pre_tasks: [*start_play]
  tasks:
    - name: Find services that still trust a retired CA
      ansible.builtin.import_role:
        name: overlay.ovn.central
        tasks_from: settle

    - name: Restart services that still trust a retired CA
      ansible.builtin.import_role:
        name: overlay.ovn.central
        tasks_from: restart

    - name: Rotate the certificates of optional features
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: feature_event
      vars:
        common_event: after_rotation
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
