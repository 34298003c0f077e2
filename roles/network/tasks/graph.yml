# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The diagram is the report of a dry run, and no change to the site.
- name: Save a diagram of the planned network change on the Ansible controller
  ansible.builtin.copy:
    content: "{{ __network_made.graph }}"
    dest: "{{ ['.' | realpath, ovn_plan_graph] | path_join }}"
    mode: "0644"
  register: __network_diagram
  when: __network_made.graph is defined
  check_mode: false
  changed_when: false
  diff: false
  run_once: true
  delegate_to: localhost
  become: false
  vars:
    ansible_become: false  # An inventory variable would override the keyword.

- name: Show the path of the diagram
  ansible.builtin.debug:
    msg: Wrote the diagram {{ __network_diagram.dest }}
  when: __network_diagram is not skipped
  run_once: true
