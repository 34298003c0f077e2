# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Publish the summary of changes as an AWX job artifact
  overlay.ovn._plan:
    step: plan.summary.publish
  register: __common_summary
  run_once: true

- name: Show the summary of changes
  ansible.builtin.debug:
    msg: "{{ __common_summary.lines }}"
  failed_when: __common_summary.stopped
  run_once: true
