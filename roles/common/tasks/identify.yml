# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Look up the deployed names of unreachable chassis
  overlay.ovn._plan:
    step: plan.facts.identify
  register: __common_identified
  run_once: true
  delegate_to: "{{ __common_db.host or inventory_hostname }}"
  environment: "{{ lookup('overlay.ovn._settings', 'db.current.credentials') }}"

- name: Use the deployed names of unreachable chassis
  ansible.builtin.set_fact:
    ovn_system_id: "{{ __common_identified.system_ids[__common_fact_host] }}"  # noqa: var-naming[no-role-prefix]
  loop: "{{ __common_identified.system_ids | list }}"
  loop_control:
    loop_var: __common_fact_host
  run_once: true
  delegate_to: "{{ __common_fact_host | default(inventory_hostname) }}"
  delegate_facts: true
