# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The backup of a fail-safe upgrade contains its temporary settings. central_restore keeps them, because a rollback may follow it.
- name: Let learned MAC addresses expire again after an upgrade's backup was restored
  overlay.ovn.upgrade_step:
    step: record_pinning
    central: true
    pinned_chassis: []
  run_once: true
  delegate_to: "{{ __common_db.central_host }}"
