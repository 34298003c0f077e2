# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Warn about OVN ports that ufw or firewalld blocks
  overlay.ovn._plan:
    step: plan.hosts.check_ports
  register: __common_firewall
  any_errors_fatal: false

- name: Require open ports for the tunnels of a new chassis
  ansible.builtin.fail:
    msg: "{{ __common_firewall.refusal }}"
  when: __common_firewall.refusal | length > 0
