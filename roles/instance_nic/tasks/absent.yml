# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The host's half only. It comes first: what the hosts still had would be bound to nothing.
# Only what is marked absent or pruned, or everything with ovn_state: absent.
- name: Group instance NICs by host
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: assigned

- name: Detach deleted NICs from their instances
  overlay.ovn.nics:
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    nics: "{{ __instance_nic_absent }}"
  register: __instance_nic_gone
  when:
    - __instance_nic_absent | length > 0
    - not __common_host.missing
