# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Refuse a question without its ends
  ansible.builtin.assert:
    that: ovn_from | default('') | length > 0 and ovn_to | default('') | length > 0
    fail_msg: >-
      Say who is to reach whom: -e ovn_from=c1 -e ovn_to=www, and -e ovn_port=443 for a port; without one it is a ping. Instances, networks,
      ACLs, ports, addresses and outside are known.
    quiet: true
  run_once: true

- name: Follow the packets
  overlay.ovn.reachability:
    expectations:
      - from: "{{ ovn_from }}"
        to: "{{ ovn_to }}"
        port: "{{ ovn_port | default(omit) }}"
        protocol: "{{ ovn_protocol | default(omit) }}"
    details: true
    nb_connection: "{{ __common_northbound }}"
    sb_connection: "{{ __common_southbound }}"
  register: __common_followed
  # That somebody is not reached is an answer.
  failed_when: __common_followed.expectations is not defined
  run_once: true
  delegate_to: "{{ __common_northbound_host }}"
  environment: "{{ __common_credentials }}"

- name: Ask the hosts on the way
  ansible.builtin.include_tasks: explain_host.yml
  when:
    - inventory_hostname in __common_chassis_hosts
    - __common_system_id in ports | map(attribute='chassis') | union(ports | map(attribute='requested_chassis'))
  vars:
    ports: "{{ __common_followed.expectations[0].connections[0].ports | default([]) }}"

- name: Ask the central hosts for the last changes
  ansible.builtin.include_tasks: last_changes.yml
  when: inventory_hostname in __common_central_hosts

- name: Say who reaches whom, why not, and what to do
  ansible.builtin.debug:
    msg: "{{ __common_followed | overlay.ovn.explain(hostvars, __common_system_ids, __common_central_hosts) }}"
  run_once: true
