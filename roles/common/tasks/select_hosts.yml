# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Puts the hosts that ovn_hosts names into the group ovn_chosen, for the plays that follow.
# common_strangers_too: also names that are not in the inventory are meant.
- name: Refuse a run without hosts, or with hosts that are not known
  ansible.builtin.assert:
    that:
      - __common_asked | length > 0
      - __common_asked | difference(__common_chassis_hosts) | length == 0 or common_strangers_too | default(false)
    fail_msg: >-
      {{ 'No chassis is called ' ~ __common_asked | difference(__common_chassis_hosts) | join(', ') if __common_asked
      else 'No host is named' }}.
      Say which are meant: -e ovn_hosts=HOST[,HOST]; the chassis are {{ __common_chassis_hosts | join(', ') }}. Nothing was changed.
    quiet: true
  run_once: true

- name: Choose the hosts
  ansible.builtin.add_host:
    name: "{{ item }}"
    groups: ovn_chosen
  loop: "{{ __common_asked | intersect(__common_chassis_hosts) }}"
  changed_when: false
  run_once: true
