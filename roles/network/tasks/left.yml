# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# To be run when the gateways of this run have joined. The hosts are not needed.
- name: Remove former gateways and renamed chassis from HA chassis groups
  overlay.ovn.chassis_membership:
    name: "{{ item }}"
    state: absent
    networks: "{{ __network_unwired[item] | default(omit) }}"
    # Who a check run only foresees to join is not there yet.
    force: "{{ ansible_check_mode or __network_force }}"
    wait: "{{ __common_run.wait != 'none' }}"
    wait_timeout: "{{ ovn_wait_timeout | default(omit) }}"
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
  loop: "{{ __common_gateways_left + __network_replaced + __network_unwired | list }}"
  register: __network_gateways_removed
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

# No network may be on them, be it in the inventory or not. In a check run the inventory's are on them still, which will have left.
- name: Delete the northbound database records of uplinks marked as absent
  overlay.ovn.networks:
    uplinks: "{{ __network_uplinks_gone }}"
    state: absent
    nb_connection: "{{ __common_db.northbound }}"
  register: __network_uplinks_forgotten
  changed_when: __network_uplinks_forgotten is changed or ansible_check_mode
  failed_when: >-
    __network_uplinks_forgotten is failed
    and (not ansible_check_mode or __network_uplinks_gone | reject('in', __network_free_uplinks) | length > 0)
  when: __network_uplinks_gone | length > 0
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"
