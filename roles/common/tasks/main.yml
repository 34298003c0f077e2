# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Every role depends on this one, so playbooks that only list roles detect the site too. The tag hides the task once it has no work.
- name: Detect whether OVN is already deployed and whether it uses TLS
  ansible.builtin.include_tasks: "{{ __common_preparation }}"
  tags: ["{{ ['never'] if lookup('overlay.ovn._settings', 'db.detected') else [] }}"]
  loop: "{{ query('overlay.ovn._settings', 'plan.facts:Facts.role_files')[0] }}"
  loop_control:
    loop_var: __common_preparation
  run_once: true
