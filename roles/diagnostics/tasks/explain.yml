# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check that the source and target of the connection to trace are set
  ansible.builtin.assert:
    that: ovn_from | default('') | string | length > 0 and ovn_to | default('') | string | length > 0
    fail_msg: >-
      Set the source and the target, for example -e ovn_from=c1 -e ovn_to=www. Each can be an instance, network, ACL, port, IP address or
      "outside". Add -e ovn_port=443 to trace a TCP connection instead of a ping.
    quiet: true
  run_once: true

- name: Trace the connection through OVN
  overlay.ovn.reachability:
    expectations:
      - from: "{{ ovn_from }}"
        to: "{{ ovn_to }}"
        port: "{{ ovn_port | default(omit) }}"
        protocol: "{{ ovn_protocol | default(omit) }}"
      # The negated expectation finds the forwards, load balancers and routes that lead to the target.
      - from: "{{ ovn_from }}"
        to: "{{ ovn_to }}"
        port: "{{ ovn_port | default(omit) }}"
        protocol: "{{ ovn_protocol | default('tcp' if ovn_port | default('') else 'icmp', true) }}"
        reachable: false
    details: true
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
  register: __diagnostics_followed
  # An unreachable target is a result, not an error.
  failed_when: __diagnostics_followed.expectations is not defined
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Collect diagnostics from the hosts at both ends of the traced connection
  ansible.builtin.include_tasks: explain_host.yml
  when:
    - inventory_hostname in __common_hosts.chassis
    - __common_host.system_id in ports | map(attribute='chassis') | union(ports | map(attribute='requested_chassis'))
  vars:
    ports: "{{ __diagnostics_followed.expectations[0].connections[0].ports | default([]) }}"

- name: Read the most recent entries in the history of network changes
  ansible.builtin.include_tasks: last_changes.yml
  when: inventory_hostname in __common_hosts.central

- name: Show the result of the connection trace and the suggested fix
  ansible.builtin.debug:
    msg: "{{ __diagnostics_followed | overlay.ovn.explain(hostvars, __common_system_ids, __common_hosts.central) }}"
  run_once: true
