# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Complete the copy of the NAT state
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: finish_handover
  vars:
    common_handover: "{{ __network_moves.handover }}"
  when: __network_moves.handover | default({}) | length > 0
