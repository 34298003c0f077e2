# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Warn about input that has no effect in this play
  overlay.ovn._plan:
    step: plan.role_review.enter
  when: __common_play is not defined

- name: Configure or remove BGP according to ovn_state
  ansible.builtin.include_tasks: "{{ ovn_state | default('present') }}.yml"
