# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Report the restarts that new options would cause
  overlay.ovn._plan:
    step: plan.central.predict
    files: "{{ __central_configured.files }}"
