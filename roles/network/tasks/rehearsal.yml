# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Report that the network change could not be simulated
  ansible.builtin.debug:
    msg: "{{ __network_made.msg }} ovn_expectations will be verified after the change is applied."
  when: __network_made.msg is defined
  run_once: true

- name: Show changed reachability results
  ansible.builtin.debug:
    msg: "{{ turned }}"
  when: turned | length > 0
  run_once: true
  vars:
    turned: "{{ __network_made.expectations | default([]) | map(attribute='changes') | flatten }}"

- name: Save a diagram of the planned network change on the Ansible controller
  ansible.builtin.copy:
    content: "{{ __network_made.graph }}"
    dest: "{{ ['.' | realpath, ovn_plan_graph] | path_join }}"
    mode: "0644"
  when: __network_made.graph is defined
  # It is the check run's report, and no change of a host.
  check_mode: false
  changed_when: false
  diff: false
  run_once: true
  delegate_to: localhost
  become: false
  vars:
    ansible_become: false  # An inventory variable would override the keyword.
