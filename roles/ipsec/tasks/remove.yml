# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Stop the IPsec services, restore their previous configuration and delete their certificates
  overlay.ovn.ipsec_host:
    state: absent
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    timeout: "{{ ovn_ipsec_timeout }}"
