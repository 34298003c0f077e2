# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Configure the interconnection database servers, one host at a time
  overlay.ovn.interconnect_database:
    address: "{{ item.args.address | default(omit) }}"
    sites: "{{ item.args.sites | default(omit) }}"
    members: "{{ item.args.members | default(omit) }}"
    cluster: "{{ item.args.cluster | default(omit) }}"
    renew: "{{ item.args.renew | default(omit) }}"
    certificate_days: "{{ item.args.certificate_days | default(omit) }}"
    convert: "{{ item.args.convert | default(omit) }}"
    force: "{{ item.args.force | default(omit) }}"
    state: "{{ item.args.state | default(omit) }}"
  loop: "{{ __interconnect_plan.calls }}"
  loop_control:
    label: "{{ item.host }}"
  # Inside a loop, the registered variable holds the result of the previous item.
  when: not (__interconnect_servers.item is defined and (__interconnect_servers is failed or __interconnect_servers is skipped))
  register: __interconnect_servers
  run_once: true
  delegate_to: "{{ item.host }}"
