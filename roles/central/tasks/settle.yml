# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Wait until the databases are served, and ovn-northd answers
  ansible.builtin.import_tasks: plan.yml
  vars:
    central_wait_for: all

- name: Fail where they are not
  ansible.builtin.assert:
    that: __central_here.ready
    fail_msg: >-
      After 60 s the central services of {{ inventory_hostname }} are not at work.
      {{ __central_here.findings | join('. ') or 'ovn-northd does not answer' }}. See: journalctl -u 'ovn-*'
    quiet: true
