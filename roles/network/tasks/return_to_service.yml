# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# To be run after the role "uplink": a host whose uplinks failed takes no gateways.
- name: Read the gateway chassis of each network
  overlay.ovn.chassis_membership_info:
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
  register: __network_gateways
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Configure tunnel encryption before the host becomes a gateway again
  ansible.builtin.include_role:
    name: overlay.ovn.ipsec
    tasks_from: return_to_service
  when: __network_gateways.ipsec.requested | default(false) or ansible_local.ovn_ipsec is defined

- name: Test the tunnels of the host before it becomes a gateway again
  ansible.builtin.import_tasks: admit_gateways.yml
  vars:
    network_returning: true

- name: Add the evacuated chassis back to its HA chassis groups
  vars:
    __network_system_id: "{{ __common_host.system_id }}"
    # Those of the uplinks that it was just wired to: with the ones that came while it was away.
    __network_uplinks: "{{ __network_wired | dict2items | selectattr('value', 'contains', __network_system_id) | map(attribute='key') }}"
    __network_here: >-
      {{ __common_input_networks | selectattr('network', 'defined') | selectattr('network', 'in', __network_uplinks)
      | map(attribute='name') | intersect(__network_gateways.gateways | map(attribute='network')) }}
    # It left them when it was evacuated, and would join them again.
    __network_elsewhere: >-
      {{ __common_input_networks | selectattr('network', 'defined') | rejectattr('network', 'in', __network_uplinks)
      | map(attribute='name') }}
  block:
    - name: Stop using the host as a gateway for uplinks that were removed from it
      overlay.ovn.chassis_membership:
        name: "{{ __network_system_id }}"
        state: absent
        networks: "{{ __network_elsewhere }}"
        nb_connection: "{{ __common_db.northbound }}"
        sb_connection: "{{ __common_db.southbound }}"
      when: __network_system_id in __network_gateways.evacuated
      throttle: 1
      delegate_to: "{{ __common_db.host }}"
      environment: "{{ __common_db.credentials }}"

    - name: Add the chassis back to its HA chassis groups and wait for gateway failback
      overlay.ovn.chassis_membership:
        name: "{{ __network_system_id }}"
        networks: "{{ __network_here }}"
        wait: true
        wait_timeout: "{{ ovn_wait_timeout | default(omit) }}"
        nb_connection: "{{ __common_db.northbound }}"
        sb_connection: "{{ __common_db.southbound }}"
      register: __network_joined
      throttle: 1
      delegate_to: "{{ __common_db.host }}"
      environment: "{{ __common_db.credentials }}"

- name: Show the active gateway chassis
  ansible.builtin.debug:
    msg: "{{ __network_joined.gateways }}"
  when: __network_joined.gateways | default([]) | length > 0
