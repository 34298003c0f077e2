# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# central_turn: a host and its units. The other hosts wait, so that the cluster keeps its quorum.
- name: Check the cluster again before the next database server restarts
  ansible.builtin.include_tasks: check_members.yml
  when: central_turn.checks_members | default(false)
  run_once: true

- name: Restart the central services of one host
  run_once: true
  delegate_to: "{{ central_turn.host }}"
  block:
    - name: Restart the OVN central services to apply pending changes
      overlay.ovn._host_config:
        config:
          units: "{{ central_turn.units }}"

    - name: Wait until the restarted central services are ready
      overlay.ovn._plan:
        step: plan.central.await_restart
        host: "{{ central_turn.host }}"
