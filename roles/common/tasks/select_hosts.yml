# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Puts the hosts that ovn_hosts names into the group ovn_chosen, for the plays that follow.
# common_strangers_too: also names that are not in the inventory are meant.
- name: Check that every host named in the variable ovn_hosts is a known chassis
  overlay.ovn._plan:
    step: plan.maintenance.choose
    allow_unknown: "{{ common_strangers_too | default(false) }}"
  run_once: true

- name: Select the hosts listed in the variable ovn_hosts
  ansible.builtin.add_host:
    name: "{{ item }}"
    groups: ovn_chosen
  loop: "{{ query('overlay.ovn._settings', 'hosts.chosen')[0] }}"
  changed_when: false
  run_once: true
