# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The reports name the hosts that fail.
- name: Gather network facts from the central hosts
  overlay.ovn._builtin:
    module: setup
    args:
      gather_subset: ["!all", min, network]
  when: lookup('overlay.ovn._settings', 'settings.diagnostics:Diagnostics.needs_facts')
  failed_when: false
  ignore_unreachable: true
  any_errors_fatal: false
