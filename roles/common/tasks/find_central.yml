# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find a working central host among the hosts excluded from this play
  ansible.builtin.include_tasks: probe_central.yml
  loop: "{{ __common_hosts.central | reject('in', ansible_play_hosts_all) }}"
  loop_control:
    loop_var: common_central
  when: __common_hosts.central | length > 1 and not __common_db.detected.host | default('')
