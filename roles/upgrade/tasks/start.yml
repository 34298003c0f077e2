# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Take the hosts over from earlier runs of the playbook
  overlay.ovn.upgrade_step:
    step: claim
    run_id: "{{ __upgrade_plan.run_id }}"
    ended_run_id: "{{ __upgrade_host.state.maintained_by }}"

- name: Check that changes reach the chassis before the upgrade
  ansible.builtin.import_tasks: verify.yml
  vars:
    __upgrade_verified: "{{ __upgrade_plan.verify_first }}"

- name: Check that each gateway has a working successor
  overlay.ovn._plan:
    step: plan.upgrade.require_successors
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Back up the databases
  ansible.builtin.include_role:
    name: overlay.ovn.central
    tasks_from: backup
  when: inventory_hostname in __upgrade_plan.serving and __upgrade_plan.backup | length > 0
  vars:
    ovn_central_backup_name: "{{ __upgrade_plan.backup }}"  # noqa: var-naming[no-role-prefix]

- name: Update the networks that an earlier release of the collection wrote
  overlay.ovn.networks:
    refresh: true
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
  when: __upgrade_plan.converts
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

# The site playbook of an earlier release did not prepare the host for the OVN release that is about to be installed.
- name: Integrate the chassis services with needrestart and systemd
  overlay.ovn.host_integration:
    component: chassis
  when: __common_host.is_chassis

# This runs on every host, because two runs that start together can each have claimed some of the hosts.
- name: Record the installed package versions for a rollback
  overlay.ovn.upgrade_step:
    step: start
    run_id: "{{ __upgrade_plan.run_id }}"
    name: "{{ __upgrade_plan.name }}"
    rollback: "{{ ovn_upgrade_rollback }}"
    # If this run installs nothing on the host, the versions from before the last installation stay recorded.
    previous_packages: "{{ __upgrade_host.state.installed if __upgrade_host.state.changes else {} }}"

- name: Record which chassis may ignore changes during the upgrade
  overlay.ovn.upgrade_step:
    step: record_pinning
    central: true
    timeout: "{{ ovn_upgrade_timeout }}"
    pinned_chassis: "{{ __upgrade_plan.pinned }}"
  run_once: true
  delegate_to: "{{ __upgrade_plan.serving | first }}"
