# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Facts may come from a cache, so they only select the hosts to check. No module runs if all hosts were gathered as root.
- name: Check whether tasks run as root on the chassis hosts
  ansible.builtin.command:
    argv: [id, -u]
  loop: >-
    {{ hostvars | overlay.ovn.host_values(ansible_play_hosts | intersect(__common_hosts.chassis), 'ansible_facts', 'effective_user_id')
       | sort }}
  register: __common_users
  delegate_to: "{{ item }}"
  run_once: true
  changed_when: false
  check_mode: false

- name: Require root privileges on the chassis
  ansible.builtin.fail:
    msg: Root privileges are required on {{ __common_unprivileged | join(', ') }}. {{ __common_become_hint }}
  when: __common_unprivileged | length > 0
  run_once: true
  vars:
    __common_unprivileged: "{{ __common_users.results | default([]) | rejectattr('stdout', 'eq', '0') | map(attribute='item') }}"
