# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Determine the addresses and ports of the site
  overlay.ovn._plan:
    step: features.underlay_firewall.feature.prepare
  run_once: true

- name: Read the addresses of the host
  overlay.ovn._plan:
    step: features.underlay_firewall.feature.inspect

- name: Install nftables
  overlay.ovn._packages:
    names: [nftables]
    warning: "{{ lookup('overlay.ovn._settings', 'features.underlay_firewall.feature:UnderlayFirewall.package_warning') }}"
    fail_if_busy: "{{ lookup('overlay.ovn._settings', 'features.underlay_firewall.feature:UnderlayFirewall.forwards') }}"

- name: Load the rules of the underlay firewall  # noqa: args[module]
  overlay.ovn._underlay_firewall:
  module_defaults:
    overlay.ovn._underlay_firewall: "{{ lookup('overlay.ovn._settings', 'features.underlay_firewall.feature:UnderlayFirewall.planned') }}"

- name: Warn about hosts whose underlay firewall stays outdated
  overlay.ovn._plan:
    step: features.underlay_firewall.feature.warn_about_others
  run_once: true
