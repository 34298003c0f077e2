# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the prefixes to announce by BGP from the northbound database
  overlay.ovn.bgp_info:
    nb_connection: "{{ __common_northbound }}"
  register: __bgp_database
  run_once: true
  delegate_to: "{{ __common_northbound_host }}"
  environment: "{{ __common_credentials }}"
  when: not __common_northbound_missing
