# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# An unreachable host is named in the report.
- name: Read the interfaces, tunnels and bridge mappings of the chassis
  overlay.ovn.chassis_info:
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    timeout: 5
  register: __diagnostics_host_seen
  failed_when: false
  ignore_unreachable: true
