# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The chassis and cluster_info modules check firewalld.
- name: List the ports that the hosts must open for each other
  ansible.builtin.set_fact:
    __common_required_ports: >-
      {{ hostvars | overlay.ovn._required_ports(
           (hostvars.localhost.__survey_plan.hosts.chassis + __common_hosts.chassis) | unique(true),
           __common_db.central.addresses, __common_db.tls) }}
  run_once: true

- name: Warn about OVN ports that ufw blocks
  overlay.ovn.survey:
    checks: "{{ [{'ports': __common_required_ports[inventory_hostname]}] | overlay.ovn._checks('ufw') }}"
  register: __common_ports_checked
  when: inventory_hostname in __common_required_ports
