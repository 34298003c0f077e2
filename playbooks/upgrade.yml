# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Upgrade OVN and Open vSwitch to the versions in the hosts' package sources. --check prints the plan. Repeat an interrupted run.
#   -e ovn_upgrade_tasks=FILE         run these tasks on each host while its gateways are moved away, for example to reboot it
#   -e ovn_upgrade_batch_size=N       restart up to N chassis at a time
#   -e ovn_upgrade_stop_after=PHASE   pause after a phase of the plan
#   -e ovn_upgrade_rollback=true      return to the versions from before the last upgrade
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
        common_playbook: upgrade

- name: Plan the upgrade
  hosts: &all >-
    {{ [ovn_central_group | default('ovn_central'), ovn_chassis_group | default('ovn_chassis')]
       + lookup('overlay.ovn._settings', 'contract.hooks:Hooks.upgraded_hosts') }}
  gather_facts: false
  strategy: *linear
  any_errors_fatal: true
  pre_tasks:
    - &start_play
      name: Verify that a host finished the previous play
      overlay.ovn._plan:
        step: plan.play_order.start
      run_once: true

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
  roles:
    - role: overlay.ovn.upgrade
  post_tasks:
    - &finish_play
      name: Record that a host finished this play
      overlay.ovn._plan:
        step: plan.play_order.finish
      run_once: true

- name: Prepare the upgrade
  hosts: "{{ lookup('overlay.ovn._settings', 'settings.upgrade:Upgrade.hosts') }}"
  gather_facts: false
  strategy: *linear
  any_errors_fatal: true
  pre_tasks: [*start_play]
  tasks:
    - name: Create a backup and record the installed versions
      ansible.builtin.import_role:
        name: overlay.ovn.upgrade
        tasks_from: start
  post_tasks: [*finish_play]

# The order of the next six phases depends on the procedure, so the plan assigns a phase to each play.
- name: Upgrade phase 1 of 7 {{ lookup('overlay.ovn._settings', 'settings.upgrade:Upgrade.phase').label }}
  vars:
    __upgrade_position: 0
  hosts: &hosts "{{ lookup('overlay.ovn._settings', 'settings.upgrade:Upgrade.phase').hosts }}"
  serial: &serial "{{ lookup('overlay.ovn._settings', 'settings.upgrade:Upgrade.phase').serial }}"
  gather_facts: false
  strategy: *linear
  any_errors_fatal: true
  pre_tasks: [*start_play]
  tasks: &phase
    - name: Run the upgrade phase and check the health of the site
      ansible.builtin.import_role:
        name: overlay.ovn.upgrade
        tasks_from: phase

    - &record_progress
      name: Record that the host finished its planned work
      overlay.ovn._plan:
        step: plan.summary.record_progress
        phase: "{{ lookup('overlay.ovn._settings', 'settings.upgrade:Upgrade.phase').step }}"
  post_tasks: [*finish_play]

- name: Upgrade phase 2 of 7 {{ lookup('overlay.ovn._settings', 'settings.upgrade:Upgrade.phase').label }}
  vars:
    __upgrade_position: 1
  hosts: *hosts
  serial: *serial
  gather_facts: false
  strategy: *linear
  any_errors_fatal: true
  pre_tasks: [*start_play]
  tasks: *phase
  post_tasks: [*finish_play]

- name: Upgrade phase 3 of 7 {{ lookup('overlay.ovn._settings', 'settings.upgrade:Upgrade.phase').label }}
  vars:
    __upgrade_position: 2
  hosts: *hosts
  serial: *serial
  gather_facts: false
  strategy: *linear
  any_errors_fatal: true
  pre_tasks: [*start_play]
  tasks: *phase
  post_tasks: [*finish_play]

- name: Upgrade phase 4 of 7 {{ lookup('overlay.ovn._settings', 'settings.upgrade:Upgrade.phase').label }}
  vars:
    __upgrade_position: 3
  hosts: *hosts
  serial: *serial
  gather_facts: false
  strategy: *linear
  any_errors_fatal: true
  pre_tasks: [*start_play]
  tasks: *phase
  post_tasks: [*finish_play]

- name: Upgrade phase 5 of 7 {{ lookup('overlay.ovn._settings', 'settings.upgrade:Upgrade.phase').label }}
  vars:
    __upgrade_position: 4
  hosts: *hosts
  serial: *serial
  gather_facts: false
  strategy: *linear
  any_errors_fatal: true
  pre_tasks: [*start_play]
  tasks: *phase
  post_tasks: [*finish_play]

- name: Upgrade phase 6 of 7 {{ lookup('overlay.ovn._settings', 'settings.upgrade:Upgrade.phase').label }}
  vars:
    __upgrade_position: 5
  hosts: *hosts
  serial: *serial
  gather_facts: false
  strategy: *linear
  any_errors_fatal: true
  pre_tasks: [*start_play]
  tasks: *phase
  post_tasks: [*finish_play]

- name: Upgrade phase 7 of 7 {{ lookup('overlay.ovn._settings', 'settings.upgrade:Upgrade.phase').label }}
  vars:
    __upgrade_position: 6
  hosts: *hosts
  serial: *serial
  gather_facts: false
  strategy: *linear
  any_errors_fatal: true
  pre_tasks: [*start_play]
  tasks:
    - name: Move gateways away, run the user's tasks and restart Open vSwitch
      ansible.builtin.import_role:
        name: overlay.ovn.upgrade
        tasks_from: maintenance

    - *record_progress
  post_tasks: [*finish_play]

- name: Upgrade optional features
  hosts: "{{ lookup('overlay.ovn._settings', 'settings.upgrade:Upgrade.finishing_central') }}"
  gather_facts: false
  strategy: *linear
  any_errors_fatal: true
  pre_tasks: [*start_play]
  tasks:
    - name: Restart the services of optional features and convert their databases
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: feature_event
      vars:
        common_event: upgraded
  post_tasks: [*finish_play]

- name: Finish the upgrade
  hosts: "{{ lookup('overlay.ovn._settings', 'settings.upgrade:Upgrade.finishing') }}"
  gather_facts: false
  strategy: *linear
  any_errors_fatal: true
  pre_tasks: [*start_play]
  tasks:
    - name: Verify that all planned phases ran
      overlay.ovn._plan:
        step: plan.summary.require_finished
      run_once: true  # noqa: run-once[task]

    - name: Check the health of the site and record the end of the upgrade
      ansible.builtin.import_role:
        name: overlay.ovn.upgrade
        tasks_from: finish

    # While an upgrade is interrupted, other playbooks treat the host that was in maintenance as evacuated.
    - name: Update the optional features that depend on networks and gateways
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: feature_event
      vars:
        common_event: networks_changed
  post_tasks: [*finish_play]

- name: Summarize the changes
  hosts: *all
  gather_facts: false
  strategy: *linear
  tasks:
    - name: Show and publish the summary
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: summary
