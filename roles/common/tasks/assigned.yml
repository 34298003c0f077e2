# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# What belongs to which host, for all hosts at once. In a template that each host goes through for itself, it would cost hosts times
# instances. Sets __common_assigned on each host.
- name: Group the instance NICs by host
  ansible.builtin.set_fact:
    __common_assigned: >-
      {{ __common_input_instances
      | overlay.ovn.host_nics(__common_input_networks, __common_system_ids, ovn_state | default(none), __common_run.only,
                              __common_remembered | default({}), __common_nics_come) }}
  run_once: true
