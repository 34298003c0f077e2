# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the gateway memberships and evacuation state of all chassis
  overlay.ovn.chassis_membership_info:
    nb_connection: "{{ __common_northbound }}"
    sb_connection: "{{ __common_southbound }}"
  register: __common_membership
  run_once: true
  delegate_to: "{{ __common_northbound_host }}"
  environment: "{{ __common_credentials }}"
