# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Runs before apply.yml in the site playbook.
- name: Predict which networks move to another gateway
  overlay.ovn._plan:
    step: plan.networks.plan_handover
  register: __network_moves
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Copy the NAT state to the gateways that take over
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: begin_handover
  vars:
    common_handover: "{{ __network_moves.handover }}"
  when: __network_moves.handover | default({}) | length > 0
