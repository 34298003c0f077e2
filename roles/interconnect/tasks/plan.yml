# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# interconnect_action: leave, renew or convert. Without it, the databases are only brought up to date.
- name: Determine which changes the interconnection database hosts need
  overlay.ovn._plan:
    step: features.interconnect.feature.plan_changes
  register: __interconnect_plan
  run_once: true
  delegate_to: "{{ __common_db.central_host }}"
