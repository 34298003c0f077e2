# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Puts the hosts that ovn_hosts names into the group ovn_chosen, for the plays that follow.
# common_strangers_too: also names that are not in the inventory are meant.
- name: Check that every host named in the variable ovn_hosts is a known chassis
  ansible.builtin.assert:
    that:
      - __common_hosts.named | length > 0
      - __common_hosts.named | difference(__common_hosts.chassis) | length == 0 or common_strangers_too | default(false)
    fail_msg: >-
      {{ 'ovn_hosts: unknown chassis host ' ~ __common_hosts.named | difference(__common_hosts.chassis) | join(', ') if __common_hosts.named
      else 'ovn_hosts is required' }}.
      Select hosts with -e ovn_hosts=HOST[,HOST]. The chassis hosts are {{ __common_hosts.chassis | join(', ') }}. Nothing was changed.
    quiet: true
  run_once: true

- name: Select the hosts listed in the variable ovn_hosts
  ansible.builtin.add_host:
    name: "{{ item }}"
    groups: ovn_chosen
  loop: "{{ __common_hosts.named | intersect(__common_hosts.chassis) }}"
  changed_when: false
  run_once: true
