# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
__ipsec_run:
  chassis: "{{ __common_hosts.chassis }}"
  running: "{{ ansible_play_hosts }}"
  membership: "{{ __common_membership | default({}) }}"
  setting: "{{ ovn_ipsec | default(none) }}"
  tls: "{{ __common_db.tls }}"
  returning: "{{ ipsec_returning | default(false) }}"
  validate_only: "{{ __common_optional_role.validate_only | default(false) }}"
  tags: "{{ __common_run.tags }}"
  networks: "{{ __common_input_networks }}"

# The tunnel addresses of the other chassis in service. An evacuated host has no tunnels to test.
__ipsec_peers: >-
  {{ __ipsec_plan.addresses.values() | reject('eq', __ipsec_plan.addresses[inventory_hostname]) | list
     if inventory_hostname in __ipsec_plan.addresses else [] }}

# The hosts that were asked to send test packets to a new chassis, and that Ansible could connect to.
__ipsec_reachable_senders: "{{ __ipsec_senders.results | reject('unreachable') | map(attribute='item') | list }}"
