# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Wait for the databases and ovn-northd
  ansible.builtin.import_tasks: plan.yml
  vars:
    central_wait_for: all

- name: Fail if the central services are not ready
  ansible.builtin.assert:
    that: __central_here.ready
    fail_msg: >-
      The central services on {{ inventory_hostname }} are not ready after 60 s.
      {{ __central_here.findings | join('. ') or 'ovn-northd does not respond' }}. See: journalctl -u 'ovn-*'
    quiet: true
