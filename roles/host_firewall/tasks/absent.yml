# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Delete the rules that were added to ufw and firewalld  # noqa: args[module]
  overlay.ovn._host_firewall:
  module_defaults:
    overlay.ovn._host_firewall: "{{ lookup('overlay.ovn._settings', 'features.host_firewall:HostFirewall.removal') }}"
  register: __host_firewall_removal

- name: Warn that the firewall may now block OVN
  overlay.ovn._plan:
    step: features.host_firewall.warn_about_removal
    deleted: "{{ __host_firewall_removal is changed }}"
