# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# common_handover: a result of plan() in plugins/plugin_utils/plan/handover.py. No failure here may stop the move.
- name: Prepare the next gateways for the NAT state
  overlay.ovn._handover_ports:
    moves: "{{ common_handover.moves }}"
    unreachable: "{{ lookup('overlay.ovn._settings', 'plan.handover:Handover.unreachable') }}"
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
  register: __common_ports
  run_once: true
  ignore_errors: true  # noqa: ignore-errors
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Copy the NAT state before the move
  ansible.builtin.import_tasks: copy_nat_state.yml
  vars:
    common_phase: before
