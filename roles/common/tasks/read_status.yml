# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# common_strangers: also find unmanaged rows that are attached to managed networks.
- name: Read chassis, networks and NICs from the databases
  overlay.ovn.networks_info:
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
    strangers: "{{ common_strangers | default(false) }}"
  register: __common_status
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"
