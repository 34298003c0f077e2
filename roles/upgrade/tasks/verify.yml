# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# __upgrade_verified lists the chassis that must apply a test change. If it is null, only the databases are checked.
- name: Check the health of the site
  overlay.ovn.upgrade_step:
    step: verify
    run_id: "{{ __upgrade_plan.run_id }}"
    central: true
    rollback: "{{ ovn_upgrade_rollback }}"
    timeout: "{{ ovn_upgrade_timeout }}"
    verify_chassis: "{{ omit if __upgrade_verified in [none, ''] else __upgrade_verified }}"
    northd_version: "{{ __upgrade_northd_version | default(omit) }}"
  run_once: true
  delegate_to: "{{ __upgrade_plan.serving | first }}"
