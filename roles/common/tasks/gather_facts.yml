# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find the facts that the templates in the inventory need
  overlay.ovn._plan:
    step: plan.facts.assign
  run_once: true

- name: Gather the facts that the templates in the inventory need
  overlay.ovn._plan:
    step: plan.facts.gather
    host: "{{ __common_fact_host }}"
  loop: "{{ query('overlay.ovn._settings', 'plan.facts:Share.hosts')[0] }}"
  loop_control:
    loop_var: __common_fact_host
  delegate_to: "{{ __common_fact_host | default(inventory_hostname) }}"
  delegate_facts: true
  run_once: false

- name: Verify that the templates in the inventory can be evaluated
  overlay.ovn._plan:
    step: plan.facts.verify
  run_once: true
