# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Validate the inventory, and start an isolated container for each of its hosts and one for the upstream router.
# The run-once lint rule concerns the free strategy. These plays need the linear one, because all hosts share one lab.
- name: Validate the inventory
  ansible.builtin.import_playbook: ../validate.yml

- name: Create the lab
  hosts: "{{ lookup('overlay.ovn._settings', 'hosts.everyone') }}"
  gather_facts: false
  strategy: "{{ lookup('overlay.ovn._settings', 'run.strategy') }}"
  any_errors_fatal: true
  tasks:
    - name: Load the variables of the wrapper role without running it
      ansible.builtin.import_role:
        name: "{{ ovn_wrapper_role | default('overlay.ovn.common') }}"
      tags: [never]
      when: false

    - name: Check that no task can reach a real host
      overlay.ovn._lab:
        step: require_isolation
      run_once: true  # noqa: run-once[task]

    - name: Build the image if it is missing, and start the containers
      overlay.ovn._lab:
        step: create
      run_once: true  # noqa: run-once[task]
