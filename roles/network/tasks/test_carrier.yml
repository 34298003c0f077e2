# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check the uplinks of the joining hosts
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: check_carrier
  vars:
    common_change: join
    common_chassis: "{{ __network_admitted.joining }}"
    common_timeout: "{{ ovn_wait_timeout | default(60) }}"

- name: Keep the hosts without carrier out of the networks
  overlay.ovn._plan:
    step: plan.gateways.reject_without_carrier
    chassis: "{{ __common_carrier.rejected | list }}"
  run_once: true

- name: Require a carrier on a new gateway
  ansible.builtin.fail:
    msg: "{{ __common_carrier.rejected[__common_host.system_id] }}"
  when: __common_host.system_id in __common_carrier.rejected
