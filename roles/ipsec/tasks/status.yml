# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check the IPsec services, certificate and tunnels
  overlay.ovn.ipsec_info:
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
  register: __ipsec_status
