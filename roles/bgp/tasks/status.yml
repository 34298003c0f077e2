# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Not read.yml: with run_once, an unreachable database host would end the status playbook.
- name: Read the prefixes that the host should announce by BGP
  overlay.ovn.bgp_info:
    nb_connection: "{{ __common_db.northbound }}"
  register: __bgp_database
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"
