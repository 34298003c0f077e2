# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check that the instances of the hosts allow stopping NICs or ovn-controller
  overlay.ovn._plan:
    step: plan.maintenance.require_no_instances
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"
