# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Direct the following plays to the lab, and replace the settings that cannot work in containers.
# The run-once lint rule concerns the free strategy. These plays need the linear one, because all hosts share one lab.
- name: Enter the lab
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

    - name: Adapt the inventory to the lab
      tags: [always]
      block:
        - name: Find the container of each host
          overlay.ovn._lab:
            step: locate
          register: __lab_located
          run_once: true  # noqa: run-once[task]

        # The variable names are templates, because they depend on the inventory.
        - name: Set the connection variables and addresses
          ansible.builtin.set_fact: &set_item
            "{{ item.key }}": "{{ item.value }}"  # noqa: var-naming[no-jinja]
          loop: "{{ __lab_located.variables[inventory_hostname] | default({}) | dict2items }}"
          loop_control: &label
            label: "{{ item.key }}"

        - name: Gather the facts that the inventory needs
          ansible.builtin.setup:
          when: __lab_located.needs_facts and inventory_hostname in __lab_located.variables

        - name: Connect the uplinks to the router
          overlay.ovn._lab:
            step: connect
          register: __lab_connected
          run_once: true  # noqa: run-once[task]

        - name: Pass the variables of the wrapper role to the status playbook
          ansible.builtin.set_fact: *set_item
          loop: "{{ lookup('overlay.ovn._settings', 'lab.substitutes:Substitutes.of_wrapper') | dict2items if __lab_exports else [] }}"
          vars:
            __lab_exports: "{{ __lab_verifies is defined and ovn_wrapper_role is defined }}"
          no_log: true

        - name: Replace the settings that cannot work in containers
          ansible.builtin.set_fact: *set_item
          loop: "{{ lookup('overlay.ovn._settings', 'lab.substitutes:Substitutes.overrides') | dict2items }}"
          loop_control: *label
