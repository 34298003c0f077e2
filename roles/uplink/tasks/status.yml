# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Inspect the managed bridges and the firewall of the gateway host
  overlay.ovn.survey:
    checks: >-
      {{ [{'uplinks': __uplink_managed}] | overlay.ovn._checks('managed_bridges')
         + __uplink_managed | overlay.ovn._checks('uplink', datapath_type=__common_host.datapath_type or none,
                                                  ovs_connection=ovn_ovs_connection | default(none)) }}
  register: __uplink_inspected

- name: Record the problems of the managed bridges
  ansible.builtin.set_fact:
    __uplink_status:
      lines: "{{ __uplink_managed | map(attribute='parent') | map('regex_replace', '^', 'managed bridge ') }}"
      findings: >-
        {%- set findings = [] -%}
        {%- for warning in __uplink_inspected.checks[0].result.firewalls | default([]) -%}
        {%- set problem, remedy = warning.split('. ', 1) -%}
        {%- set _ = findings.append({'id': 'bridge-firewall', 'severity': 'warning', 'message': problem ~ '.', 'remedy': remedy}) -%}
        {%- endfor -%}
        {%- for check in __uplink_inspected.checks if not check.converged and check.result is not skipped -%}
        {%- set detail = check.result.msg if 'msg' in check.result else check.result.plan.text -%}
        {%- set _ = findings.append({'id': 'bridge-drift', 'severity': 'warning', 'remedy': 'Run the overlay.ovn.site playbook.',
                                     'message': 'A managed bridge differs from the inventory. ' ~ detail}) -%}
        {%- endfor -%}
        {{ findings }}
