# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# common_services: the services in the order in which they start, each with its name and optionally `enabled`.
- name: Start and enable the systemd services
  overlay.ovn._host_config:
    config:
      units: "{{ common_services }}"
