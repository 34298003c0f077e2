# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Updates the records on the DNS servers, also on those outside the play. The inventory's zone options are not used.
- name: Update the DNS zones
  overlay.ovn._dns_zones:
  loop: "{{ query('overlay.ovn._settings', 'hosts.updated_dns')[0] }}"
  loop_control:
    loop_var: dns_zone_host
  delegate_to: "{{ dns_zone_host | default(inventory_hostname) }}"
  run_once: true
  ignore_errors: true
  ignore_unreachable: true
  register: __dns_zone_refreshed

- name: Report the hosts whose DNS zones could not be updated
  overlay.ovn._plan:
    step: plan.features.report_outdated
    what: DNS zones
    results: "{{ __dns_zone_refreshed.results | default([]) }}"
  run_once: true
