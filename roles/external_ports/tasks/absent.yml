# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Detach all external interfaces and delete all tunnels of the host
  overlay.ovn.external_ports:
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    interfaces: []
    tunnels: []
  when: not __common_host.lacks_chassis
