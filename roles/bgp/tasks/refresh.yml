# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Updates the prefixes on the gateway hosts, also on those outside the play. Peers and services are not changed.
- name: Read the prefixes to announce by BGP
  ansible.builtin.import_tasks: read.yml

# With run_once or any_errors_fatal, an unreachable gateway would end the play in spite of ignore_unreachable.
- name: Select the host that delegates the BGP updates
  ansible.builtin.set_fact:
    __bgp_delegator: "{{ inventory_hostname }}"
  run_once: true

- name: Update the BGP prefixes on the gateway hosts
  overlay.ovn.bgp_speaker:
    routes: "{{ {} if __common_system_ids[bgp_host] | default(bgp_host) in __bgp_evacuated else __bgp_routes }}"
  loop: "{{ __common_bgp_hosts | reject('in', __bgp_already_updated | default([])) | list }}"
  loop_control:
    loop_var: bgp_host
  delegate_to: "{{ bgp_host }}"
  when: inventory_hostname == __bgp_delegator
  run_once: false
  any_errors_fatal: false
  ignore_unreachable: true
  register: __bgp_refreshed

- name: Report the gateway hosts whose BGP prefixes could not be updated
  ansible.builtin.debug:
    msg: >-
      Cannot reach {{ __bgp_unreachable | join(', ') }}, which may announce outdated BGP prefixes.
      Once the connection works again, run the site playbook with --tags ovn_bgp.
  vars:
    __bgp_unreachable: "{{ __bgp_refreshed.results | selectattr('unreachable', 'defined') | map(attribute='bgp_host') | list }}"
  when: __bgp_unreachable | length > 0
  run_once: true
