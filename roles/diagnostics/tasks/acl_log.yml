# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find the reachable central hosts and their addresses
  ansible.builtin.include_tasks: acl_log_central.yml
  when: inventory_hostname in __common_hosts.central

# Without the database, the entries are shown without names.
- name: Read the ACLs and NICs from the northbound database
  overlay.ovn.networks_info:
    nb_connection: "{{ __common_db.northbound }}"
  register: __diagnostics_acl_names
  failed_when: false
  ignore_unreachable: true
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"
  vars:
    __common_lost: "{{ __diagnostics_lost }}"

- name: Determine which ACL log entries to collect
  ansible.builtin.set_fact:
    __diagnostics_acl_query: >-
      {{ __diagnostics_acl_names | overlay.ovn._acl_log_query({
           'acls': ovn_acl_log_acls | overlay.ovn.names, 'instances': ovn_acl_log_instances | overlay.ovn.names,
           'since': ovn_acl_log_since, 'until': ovn_acl_log_until, 'limit': ovn_acl_log_limit | int}) }}
  run_once: true

- name: Fail if an ACL log filter is invalid
  ansible.builtin.fail:
    msg: "{{ __diagnostics_acl_query.error }}"
  when: __diagnostics_acl_query.error is defined
  run_once: true

- name: Collect the ACL log entries of each chassis
  ansible.builtin.include_tasks: acl_log_chassis.yml
  when: inventory_hostname in __common_hosts.chassis

- name: Report the ACL log entries
  run_once: true
  block:
    - name: Merge the ACL log entries of all chassis
      ansible.builtin.set_fact:
        __diagnostics_acl_report: >-
          {{ __diagnostics_acl_names | overlay.ovn._acl_log_report(
               dict(__diagnostics_chassis | zip(__diagnostics_chassis | map('extract', hostvars, '__diagnostics_acl_log'))),
               ovn_acl_log_limit | int) }}
      vars:
        __diagnostics_chassis: "{{ ansible_play_hosts | select('in', __common_hosts.chassis) | list }}"

    - name: Show the ACL log entries
      ansible.builtin.debug:
        msg: "{{ __diagnostics_acl_report[ovn_acl_log_format] }}"
      when: not ovn_acl_log_file

    - name: Write the ACL log entries to a file on the controller
      ansible.builtin.copy:
        dest: "{{ ['.' | realpath, ovn_acl_log_file | expanduser] | path_join }}"
        content: |
          {{ __diagnostics_acl_report.json | to_nice_json if ovn_acl_log_format == 'json' else __diagnostics_table }}
        mode: "0600"
      when: ovn_acl_log_file is truthy
      delegate_to: localhost
      become: false
      vars:
        ansible_become: false
        __diagnostics_table: "{{ __diagnostics_acl_report.table | join('\n') }}"

    - name: Publish the ACL log entries as an AWX job artifact
      ansible.builtin.set_stats:
        data:
          ovn_acl_log: "{{ __diagnostics_acl_report.json }}"
        aggregate: false

    - name: Fail if the ACL log is incomplete
      ansible.builtin.fail:
        msg: "{{ __diagnostics_acl_report.json.errors }}"
      when: __diagnostics_acl_report.json.errors | length > 0
