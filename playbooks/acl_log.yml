# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Show the ACL log entries of all chassis in time order, with ACL and instance names. Changes nothing on the hosts.
# Filter them with, for example, -e ovn_acl_log_acls=web -e ovn_acl_log_instances=c1 -e ovn_acl_log_since=10m.
- name: Validate the command line and inventory
  hosts: "{{ lookup('overlay.ovn._settings', 'hosts.everyone') }}"
  tags: [always]
  gather_facts: false
  strategy: &linear "{{ lookup('overlay.ovn._settings', 'run.strategy') }}"
  tasks:
    - name: Validate tags, host limit and inventory groups
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: selected

- name: Show the ACL log entries of all chassis
  hosts: "{{ ovn_central_group | default('ovn_central') }}:{{ ovn_chassis_group | default('ovn_chassis') }}"
  gather_facts: false
  strategy: *linear
  tasks:
    - name: Collect, merge and show the ACL log entries
      ansible.builtin.import_role:
        name: overlay.ovn.diagnostics
        tasks_from: acl_log
