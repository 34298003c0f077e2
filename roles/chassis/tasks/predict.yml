# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Report that the host would become a chassis
  overlay.ovn._plan:
    step: summary.steps.predict
    change: add bridge {{ ovn_integration_bridge | default('br-int') }} and register chassis {{ __common_host.system_id }}
