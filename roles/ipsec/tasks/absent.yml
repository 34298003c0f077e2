# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Decommissioning removes IPsec from single hosts. A teardown disables it for the whole site.
- name: Check that removing IPsec does not disconnect a chassis
  overlay.ovn._plan:
    step: features.ipsec.feature.require_removable
  when: __uplink_decommissioned is not defined

- name: Disable tunnel encryption
  ansible.builtin.include_tasks: database.yml
  vars:
    ipsec_enabled: false
  when: ovn_state | default('present') == 'absent' and __uplink_decommissioned is not defined and not __common_db.missing

- name: Remove IPsec from the host
  ansible.builtin.import_tasks: remove.yml
