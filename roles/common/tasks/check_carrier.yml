# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# common_chassis and common_change: the options of plan() in plugins/plugin_utils/plan/carrier.py.
# common_timeout: the seconds that a returning host may need to get its carrier.
- name: Predict which networks move to another gateway
  overlay.ovn._plan:
    step: plan.carrier.plan
    timeout: "{{ common_timeout | default(60) }}"
    chassis: "{{ common_chassis }}"
    change: "{{ common_change }}"
  register: __common_moves
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

# The other gateways are not in the play, and the playbook also works without access to them.
- name: Read the carrier of the current and the new gateways
  overlay.ovn._plan:
    step: plan.carrier.read
    chassis: "{{ item.chassis }}"
    timeout: "{{ common_timeout | default(60) }}"
  loop: "{{ __common_moves.probes | default([]) }}"
  loop_control:
    label: "{{ item.host }}"
  run_once: true
  delegate_to: "{{ item.host | default(inventory_hostname) }}"
  ignore_errors: true  # noqa: ignore-errors

- name: Check that no working network moves to a gateway without carrier
  overlay.ovn._plan:
    step: plan.carrier.evaluate
  register: __common_carrier
  run_once: true
