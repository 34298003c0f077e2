# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
ovn_central:
  hosts:
    hv1.example:
ovn_gateways:
  hosts:
    hv1.example:
ovn_chassis:
  hosts:
    hv1.example: {ansible_host: 198.18.0.11, ovn_encap_ip: 198.18.100.11}
    hv2.example: {ansible_host: 198.18.0.12, ansible_port: 2222}
tools:
  hosts:
    workstation: {ansible_connection: local}
