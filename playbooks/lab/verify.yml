# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Fail unless the lab is healthy and meets ovn_expectations, and list what it could not test.
# The run-once lint rule concerns the free strategy. These plays need the linear one, because all hosts share one lab.
- name: Enter the lab
  ansible.builtin.import_playbook: enter.yml
  vars:
    __lab_verifies: true

- name: Verify the expectations
  hosts: "{{ ovn_chassis_group | default('ovn_chassis') }}"
  gather_facts: false
  strategy: &linear "{{ lookup('overlay.ovn._settings', 'run.strategy') }}"
  any_errors_fatal: true
  tasks:
    - name: Run the reachability tests
      ansible.builtin.import_role:
        name: overlay.ovn.network
        tasks_from: expect

- name: Prepare the upstream router
  ansible.builtin.import_playbook: prepare_tests.yml

- name: Verify the health of the site
  ansible.builtin.import_playbook: ../status.yml

- name: Report the limits of this test
  hosts: "{{ ovn_chassis_group | default('ovn_chassis') }}"
  gather_facts: false
  strategy: *linear
  tasks:
    - name: List what the containers cannot show
      ansible.builtin.debug:
        msg: "{{ __lab_connected.untested | map('regex_replace', '^', 'Not tested: ') | list }}"
      run_once: true  # noqa: run-once[task]
