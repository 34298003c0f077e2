# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read which chassis are gateways and which are evacuated
  overlay.ovn.chassis_membership_info:
    nb_connection: "{{ __common_northbound }}"
    sb_connection: "{{ __common_southbound }}"
  register: __common_membership
  run_once: true
  delegate_to: "{{ __common_northbound_host }}"
  environment: "{{ __common_credentials }}"
