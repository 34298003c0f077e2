# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# central_turn: a host, and its daemons. The others wait meanwhile, so that the cluster keeps its leader or soon has another.
- name: Restart the central services of one host
  run_once: true
  delegate_to: "{{ central_turn.host }}"
  block:
    - name: Restart the OVN central services to apply pending changes
      ansible.builtin.systemd_service:
        name: "{{ __central_units[item] }}.service"
        state: restarted
      loop: "{{ central_turn.daemons }}"

    - name: Wait until the restarted central services are ready
      overlay.ovn.cluster_info:
        wait_for: all
        wait_timeout: "{{ 0 if ansible_check_mode else 60 }}"
      register: __central_turned

    - name: Abort the rolling restart if the services are not ready
      ansible.builtin.assert:
        that: ansible_check_mode or __central_turned.ready
        fail_msg: >-
          The central services on {{ central_turn.host }} are not ready after the restart:
          {{ __central_turned.findings | join('. ') or 'ovn-northd does not respond' }}. The remaining hosts were not restarted. Check
          journalctl -u 'ovn-*' on that host, correct ovn_central_options, and run the playbook again.
        quiet: true
