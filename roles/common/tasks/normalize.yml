# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Ansible validates role arguments as they are written, so a setting such as "ovn_wait: HV" is replaced first.
- name: Normalize the values of ovn_* variables
  ansible.builtin.set_fact:
    "{{ item.name }}": "{{ item.value }}"  # noqa: var-naming[no-jinja]
  loop: "{{ hostvars | overlay.ovn._review_variables(ansible_play_hosts_all) }}"
  delegate_to: "{{ item.host }}"
  delegate_facts: true
  no_log: true
