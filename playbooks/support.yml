# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Collect a support bundle with the versions, services, Open vSwitch and OVN state, interfaces and recent logs of all hosts.
# Writes ovn-support-DATE.tar.gz, or the file set with -e ovn_support=FILE. Secrets are redacted; names and addresses are not.
# Changes nothing on the hosts. Unreachable hosts are listed in the bundle.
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

- name: Collect a support bundle
  hosts: "{{ ovn_central_group | default('ovn_central') }}:{{ ovn_chassis_group | default('ovn_chassis') }}"
  gather_facts: false
  strategy: *linear
  tasks:
    - name: Collect, redact and archive diagnostics
      ansible.builtin.import_role:
        name: overlay.ovn.diagnostics
        tasks_from: support
