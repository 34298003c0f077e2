# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Delete the rules that were added to ufw and firewalld  # noqa: args[module]
  overlay.ovn._host_firewall:
  module_defaults:
    overlay.ovn._host_firewall: "{{ lookup('overlay.ovn._settings', 'features.host_firewall:HostFirewall.removal') }}"
