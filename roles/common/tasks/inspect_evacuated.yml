# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check whether ovn-controller runs on the evacuated host
  overlay.ovn._plan:
    step: plan.role_review.inspect_evacuated
  ignore_unreachable: true
  any_errors_fatal: false

- name: Skip the evacuated hosts that the role cannot configure
  overlay.ovn._plan:
    step: plan.evacuated_hosts.admit
  run_once: true
