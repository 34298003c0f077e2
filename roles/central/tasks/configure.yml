# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Configure and start the central services
  overlay.ovn._host_config:
    config: "{{ __central_member.before_join }}"
  register: __central_configured
