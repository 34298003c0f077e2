# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Makes the gateway hosts follow the northbound database, also those outside the play. The inventory's forwards are not used.
- name: Read the ports that each gateway host must publish
  overlay.ovn._plan:
    step: features.published_ports.plan_refresh
  register: __published_ports_plan
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Record that the gateway hosts publish ports
  overlay.ovn._builtin:
    module: lineinfile
    args: {path: /etc/overlay-ovn/optional-roles, line: "{{ __published_ports_plan.record }}", create: true, mode: "0644"}
    change: turn on the feature published_ports
  loop: "{{ __published_ports_plan.publishing | default([]) }}"
  loop_control:
    loop_var: published_ports_host
  delegate_to: "{{ published_ports_host | default(inventory_hostname) }}"
  run_once: true
  ignore_errors: true
  register: __published_ports_recorded

- name: Update the published ports of the gateway hosts
  overlay.ovn.published_ports:
    forwards: "{{ __published_ports_plan.forwards[published_ports_host] }}"
  loop: "{{ __published_ports_plan.forwards | default({}) | list }}"
  loop_control:
    loop_var: published_ports_host
  delegate_to: "{{ published_ports_host | default(inventory_hostname) }}"
  run_once: true
  ignore_errors: true
  register: __published_ports_refreshed

- name: Report the hosts whose published ports could not be updated
  overlay.ovn._plan:
    step: plan.features.report_outdated
    what: published ports
    results: "{{ __published_ports_recorded.results | default([]) + __published_ports_refreshed.results | default([]) }}"
  run_once: true
