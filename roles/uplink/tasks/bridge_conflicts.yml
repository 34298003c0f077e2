# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Changes nothing, and works on a host without Open vSwitch.
- name: Compare the managed bridges with the interfaces and routes of the host
  overlay.ovn.survey:
    checks:
      - type: managed_bridges
        args:
          uplinks: "{{ __uplink_managed }}"
  register: __uplink_bridges_validated

- name: Reject managed bridges that conflict with the host or with each other
  ansible.builtin.fail:
    msg: "ovn_uplinks: {{ __uplink_bridges_validated.checks[0].result.msg }}"
  when: __uplink_bridges_validated.checks[0].result.failed | default(false)
