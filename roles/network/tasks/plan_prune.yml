# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find NICs that were removed from the inventory and must be deleted
  overlay.ovn._plan:
    step: plan.networks.find_pruned_nics
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"
