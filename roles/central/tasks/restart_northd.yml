# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Restart ovn-northd if its systemd unit changed  # noqa: no-handler
  overlay.ovn._host_config:
    config:
      units: [{name: ovn-northd, state: restarted}]
  throttle: 1
  when: __central_units is changed
