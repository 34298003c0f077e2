# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# To be run after the role "uplink": a host whose uplinks failed takes no gateways.
- name: Look which networks have gateways
  overlay.ovn.chassis_membership_info:
    nb_connection: "{{ __common_northbound }}"
    sb_connection: "{{ __common_southbound }}"
  register: __network_gateways
  delegate_to: "{{ __common_northbound_host }}"
  environment: "{{ __common_credentials }}"

- name: Let the chassis into the gateway groups of the uplinks that it has
  vars:
    __network_system_id: "{{ __common_system_id }}"
    # Those of the uplinks that it was just wired to: with the ones that came while it was away.
    __network_uplinks: "{{ __network_wired | dict2items | selectattr('value', 'contains', __network_system_id) | map(attribute='key') }}"
    __network_here: >-
      {{ ovn_networks | default([]) | selectattr('network', 'defined') | selectattr('network', 'in', __network_uplinks)
      | map(attribute='name') | intersect(__network_gateways.gateways | map(attribute='network')) }}
    # It left them when it was evacuated, and would join them again.
    __network_elsewhere: >-
      {{ ovn_networks | default([]) | selectattr('network', 'defined') | rejectattr('network', 'in', __network_uplinks)
      | map(attribute='name') }}
  block:
    - name: Leave out the networks whose uplink the host does not have any more
      overlay.ovn.chassis_membership:
        name: "{{ __network_system_id }}"
        state: absent
        networks: "{{ __network_elsewhere }}"
        nb_connection: "{{ __common_northbound }}"
        sb_connection: "{{ __common_southbound }}"
      when: __network_system_id in __network_gateways.evacuated
      throttle: 1
      delegate_to: "{{ __common_northbound_host }}"
      environment: "{{ __common_credentials }}"

    - name: Let the chassis into its gateway groups again, and wait until it is the gateway where it comes first
      overlay.ovn.chassis_membership:
        name: "{{ __network_system_id }}"
        networks: "{{ __network_here }}"
        wait: true
        wait_timeout: "{{ ovn_wait_timeout | default(omit) }}"
        nb_connection: "{{ __common_northbound }}"
        sb_connection: "{{ __common_southbound }}"
      register: __network_joined
      throttle: 1
      delegate_to: "{{ __common_northbound_host }}"
      environment: "{{ __common_credentials }}"

- name: Say where the gateways are now
  ansible.builtin.debug:
    msg: "{{ __network_joined.gateways }}"
  when: __network_joined.gateways | default([]) | length > 0
