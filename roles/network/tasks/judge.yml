# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Runs before any host is modified. If the northbound database is not set up yet or is down, only the inventory is validated.
- name: Read the stored network configuration if the northbound database is available
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: read_site
  vars:
    common_patience: 5

- name: Validate the network and NIC configuration
  ansible.builtin.import_tasks: networks.yml
  vars:
    __network_judging: true

- name: Report that the northbound database is not available for validation
  ansible.builtin.debug:
    msg: >-
      The northbound database cannot be read yet ({{ __common_remembered.msg | default('it is not set up') }}), so only the inventory was
      validated. Conflicts with resources in the database are reported when the networks are applied.
  when: __common_remembered.document is not defined
  run_once: true

- name: Record that the network configuration was validated
  ansible.builtin.set_fact:
    __network_was_rehearsed: "{{ __network_made.expectations is defined }}"
    __network_validated: "{{ __network_made | dict2items | selectattr('key', 'in', ['plan', 'orphans', 'network_nics']) | items2dict }}"
    __network_made: {}
    __network_has_external_ports: >-
      {{ __common_input_networks | map(attribute='tunnels', default=[]) is any
         or __common_input_networks | map(attribute='bridge_external_interfaces', default=[]) is any }}
  run_once: true
