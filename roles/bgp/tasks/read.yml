# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the prefixes to announce by BGP from the northbound database
  overlay.ovn.bgp_info:
    nb_connection: "{{ __common_db.northbound }}"
  register: __bgp_database
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"
  when: not __common_db.missing
