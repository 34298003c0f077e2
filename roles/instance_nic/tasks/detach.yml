# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The host's half only: the ports stay in the networks, and keep their addresses.
- name: Group instance NICs by host
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: assigned

- name: Detach all instance NICs on the host
  overlay.ovn.nics:
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    nics: "{{ __instance_nic_half.own }}"
  when:
    - not __common_host.missing
    - __instance_nic_half.own | length > 0
