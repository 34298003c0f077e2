# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Warn about input that has no effect in this play
  overlay.ovn._plan:
    step: plan.role_review.enter
  when: __common_play is not defined

- name: Configure or remove tunnel encryption
  ansible.builtin.include_tasks:
    file: "{{ 'absent.yml' if ovn_state | default('present') == 'absent' else 'present.yml' }}"
