# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check whether the network configuration explains the failed test pings
  ansible.builtin.include_tasks: trace_pings.yml
  when: __diagnostics_failed_pings | length > 0

- name: Report the status of the deployment
  run_once: true
  block:
    - name: Evaluate the health checks
      ansible.builtin.set_fact:
        __diagnostics_report: >-
          {{ __diagnostics_status | overlay.ovn.status(
               hostvars, __common_hosts.central, __common_hosts.chassis, __common_hosts.clients + __common_hosts.dns,
               ignore=ovn_status_ignore | overlay.ovn.names, backup_max_age=ovn_status_backup_max_age | float) }}

    - name: Show the status of chassis, networks and NICs, and the ping results
      ansible.builtin.debug:
        msg: "{{ __diagnostics_report.lines }}"

    - name: Publish the health check results as AWX job artifacts
      ansible.builtin.set_stats:
        data:
          ovn_faults: "{{ __diagnostics_report.faults }}"
          ovn_health: "{{ __diagnostics_report.health }}"
        aggregate: false

    - name: Write the health check results to a JSON file on the controller
      ansible.builtin.copy:
        content: "{{ __diagnostics_report.health | to_nice_json }}\n"
        dest: "{{ ['.' | realpath, ovn_status_json | expanduser] | path_join }}"
        mode: "0644"
      when: ovn_status_json | default('', true) | length > 0
      delegate_to: localhost
      vars:
        ansible_become: false

    - name: Fail if the health checks found problems
      ansible.builtin.assert:
        that: __diagnostics_report.faults | length == 0
        success_msg: "{{ __diagnostics_report.problems or 'No problems found.' }}"
        fail_msg: "{{ __diagnostics_report.problems or 'No problems found.' }}"
