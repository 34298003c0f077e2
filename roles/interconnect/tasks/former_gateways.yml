# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The chassis role enables gateways. They are disabled here, after the peerings have stopped using them.
- name: Disable interconnection on chassis that are no longer gateways to other sites
  overlay.ovn._builtin:
    module: command
    args:
      argv: [ovs-vsctl, --timeout=30, "--db={{ item.ovs_connection }}", remove, Open_vSwitch, ., external_ids, ovn-is-interconn]
    change: disable the gateway to other sites
  loop: "{{ lookup('overlay.ovn._settings', 'features.interconnect.feature:Interconnect.former_gateways') }}"
  run_once: true
  delegate_to: "{{ item.host }}"
