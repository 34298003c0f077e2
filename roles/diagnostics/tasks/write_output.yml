# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Write the report to a file on the controller
  ansible.builtin.copy:
    content: "{{ __diagnostics_output.content | string }}"
    dest: "{{ __diagnostics_output.path }}"
    mode: "{{ diagnostics_mode | default('0644') }}"
  when: __diagnostics_output.path | length > 0
  run_once: true
  delegate_to: localhost
  become: false
  vars:
    ansible_become: false  # An inventory variable would override the keyword.
