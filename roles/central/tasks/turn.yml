# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# central_turn: a host, and its daemons. The others wait meanwhile, so that the cluster keeps its leader or soon has another.
- name: Take the turn of one host
  run_once: true
  delegate_to: "{{ central_turn.host }}"
  block:
    - name: Restart its daemons
      ansible.builtin.systemd_service:
        name: "{{ __central_units[item] }}.service"
        state: restarted
      loop: "{{ central_turn.daemons }}"

    - name: Wait until it is at work again
      overlay.ovn.cluster_info:
        wait_for: all
        wait_timeout: "{{ 0 if ansible_check_mode else 60 }}"
      register: __central_turned

    - name: Spare the other hosts what this one does not bear
      ansible.builtin.assert:
        that: ansible_check_mode or __central_turned.ready
        fail_msg: >-
          {{ central_turn.host }} does not come back: {{ __central_turned.findings | join('. ') or 'ovn-northd does not answer' }}. Other
          hosts go on as they are. See journalctl -u 'ovn-*' there, correct ovn_central_options, and run this again.
        quiet: true
