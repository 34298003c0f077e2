# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# That a host does not answer is an answer.
- name: Look at links, tunnels and bridge mappings
  overlay.ovn.chassis_info:
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    timeout: 5
  register: __common_host_seen
  failed_when: false
  ignore_unreachable: true
