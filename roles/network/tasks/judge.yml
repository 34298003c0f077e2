# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# To be run before any host is touched: what is wrong with the networks and NICs of the inventory is told now.
# On the first day the database does not listen yet, and at worst it is down: then they are judged by themselves, and the real task tells
# what rests on the database.
- name: Read the stored network configuration if the northbound database is available
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: read_document
  vars:
    common_patience: 5

- name: Validate the network and NIC configuration
  ansible.builtin.include_tasks: main.yml
  when: __common_remembered.document is defined
  vars:
    __network_judging: true

- name: Report that the northbound database is not available for validation
  ansible.builtin.debug:
    msg: >-
      The northbound database cannot be read yet ({{ __common_remembered.msg | default('it is not set up') }}), so only the inventory is
      validated now. Conflicts with resources in the database are reported when the networks are applied.
  when: __common_remembered.document is not defined
  run_once: true

- name: Group instance NICs by host
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: assigned
  when: __common_remembered.document is not defined

- name: Validate the network and NIC configuration without the database
  ansible.builtin.include_tasks: networks.yml
  when: __common_remembered.document is not defined
  vars:
    __network_judging: true
    __network_patience: 1

- name: Record that the network configuration was validated
  ansible.builtin.set_fact:
    __network_was_rehearsed: "{{ __network_made.expectations is defined }}"
    __network_validated: "{{ {'orphans': __network_made.orphans} if __network_made.orphans is defined else {} }}"
    __network_made: {}
  run_once: true
