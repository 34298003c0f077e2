# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Detach the host from deleted or disabled uplinks
  overlay.ovn.uplink:
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    name: "{{ item.name }}"
    parent: "{{ item.parent | default(omit) }}"
    vlan: "{{ item.vlan | default(omit, true) }}"
    bridge: "{{ item.bridge | default(omit) }}"
    force: "{{ item.force }}"
    state: absent
  loop: "{{ query('overlay.ovn._settings', 'settings.uplinks:Uplinks.removals')[0] }}"
  loop_control:
    label: "{{ item.name }}"
  register: __uplink_result
  failed_when: __uplink_result is failed and not item.optional
