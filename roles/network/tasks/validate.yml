# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Validate the network and NIC configuration
  overlay.ovn._plan:
    step: plan.networks.validate
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ lookup('overlay.ovn._settings', 'db.current.credentials') }}"
