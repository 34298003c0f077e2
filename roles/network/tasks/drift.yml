# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Runs after read_status.yml of the common role.
- name: Compare the inventory with the configuration stored in the northbound database
  overlay.ovn._plan:
    step: plan.networks.compare
  register: __network_compared
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"
