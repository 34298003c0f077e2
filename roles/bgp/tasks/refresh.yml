# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Updates the prefixes on the gateway hosts, also on those outside the play. Peers and services are not changed.
- name: Read the prefixes to announce by BGP
  ansible.builtin.import_tasks: read.yml

- name: Select the gateway hosts to update, and the host that delegates the updates
  overlay.ovn._plan:
    step: features.bgp.feature.plan_refresh
  register: __bgp_refresh
  run_once: true

- name: Update the BGP prefixes on the gateway hosts
  overlay.ovn.bgp_speaker:
    routes: "{{ __bgp_refresh.routes[bgp_host] }}"
  loop: "{{ __bgp_refresh.routes | list if inventory_hostname == __bgp_refresh.delegator else [] }}"
  loop_control:
    loop_var: bgp_host
  delegate_to: "{{ bgp_host }}"
  run_once: false
  any_errors_fatal: false
  ignore_unreachable: true
  register: __bgp_refreshed

- name: Report the gateway hosts whose BGP prefixes could not be updated
  overlay.ovn._plan:
    step: features.bgp.feature.report_unreachable
    hosts: "{{ __bgp_refreshed.results | default([]) | selectattr('unreachable', 'defined') | map(attribute='bgp_host') }}"
  run_once: true
