# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Set the timers of ovn-northd and BFD
  overlay.ovn.nb_global:
    options: "{{ lookup('overlay.ovn._settings', 'settings.scale:Scale.northd_options') }}"
    nb_connection: "{{ __common_db.northbound }}"
  when:
    - lookup('overlay.ovn._settings', 'settings.scale:Scale.northd_options') | length > 0
    - ovn_state | default('present') == 'present'
    - __common_db.host | length > 0 and not __common_db.missing
  run_once: true
  delegate_to: "{{ __common_db.host or inventory_hostname }}"
  environment: "{{ __common_db.credentials }}"
