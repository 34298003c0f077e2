# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read from which addresses the host connects to the databases
  overlay.ovn._plan:
    step: features.host_firewall.read_sources

- name: Determine which ports each host must open
  overlay.ovn._plan:
    step: features.host_firewall.prepare
  run_once: true

- name: Update the rules of ufw and firewalld  # noqa: args[module]
  overlay.ovn._host_firewall:
  module_defaults:
    overlay.ovn._host_firewall: "{{ lookup('overlay.ovn._settings', 'features.host_firewall:HostFirewall.planned') }}"

- name: Remove the resolved firewall warnings from the summary
  overlay.ovn._plan:
    step: features.host_firewall.retract_warnings
