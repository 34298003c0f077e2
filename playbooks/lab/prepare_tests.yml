# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# After the deployment, route the site's prefixes on the upstream router, and write the inventory for testinfra. Import enter.yml first.
# The run-once lint rule concerns the free strategy. This play needs the linear one, because all hosts share one lab.
- name: Prepare the lab for tests
  hosts: "{{ ovn_chassis_group | default('ovn_chassis') }}"
  gather_facts: false
  strategy: "{{ lookup('overlay.ovn._settings', 'run.strategy') }}"
  any_errors_fatal: true
  tasks:
    - name: Load the variables of the wrapper role without running it
      ansible.builtin.import_role:
        name: "{{ ovn_wrapper_role | default('overlay.ovn.common') }}"
      tags: [never]
      when: false

    - name: Read the prefixes that need a route on the upstream router
      overlay.ovn.bgp_info:
        nb_connection: "{{ lookup('overlay.ovn._settings', 'db').northbound }}"
      delegate_to: "{{ lookup('overlay.ovn._settings', 'db.host') }}"
      environment: "{{ lookup('overlay.ovn._settings', 'db.credentials') }}"
      register: __lab_prefixes
      run_once: true  # noqa: run-once[task]

    - name: Add the routes to the upstream router
      overlay.ovn._lab:
        step: route
        routes: "{{ __lab_prefixes.routes }}"
      run_once: true  # noqa: run-once[task]

    - name: Read the NICs of the instances
      overlay.ovn.networks_info:
        nb_connection: "{{ lookup('overlay.ovn._settings', 'db').northbound }}"
      delegate_to: "{{ lookup('overlay.ovn._settings', 'db.host') }}"
      environment: "{{ lookup('overlay.ovn._settings', 'db.credentials') }}"
      register: __lab_networks
      run_once: true  # noqa: run-once[task]

    - name: Write the inventory for testinfra
      overlay.ovn._lab:
        step: write_inventory
        nics: "{{ __lab_networks.nics }}"
      run_once: true  # noqa: run-once[task]
