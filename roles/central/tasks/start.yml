# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Start the remaining central services
  overlay.ovn._host_config:
    config: "{{ __central_member.after_join }}"
