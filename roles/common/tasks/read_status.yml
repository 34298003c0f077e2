# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# common_strangers: whether rows are looked for that others have hung into the networks.
- name: Ask the databases for chassis, networks and NICs
  overlay.ovn.networks_info:
    nb_connection: "{{ __common_northbound }}"
    sb_connection: "{{ __common_southbound }}"
    strangers: "{{ common_strangers | default(false) }}"
  register: __common_status
  run_once: true
  delegate_to: "{{ __common_northbound_host }}"
  environment: "{{ __common_credentials }}"
