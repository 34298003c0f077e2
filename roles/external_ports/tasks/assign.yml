# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the OVN names of renamed networks
  overlay.ovn._plan:
    step: plan.stored.networks
  run_once: true
  delegate_to: "{{ __common_db.host or inventory_hostname }}"
  environment: "{{ __common_db.credentials }}"
  when: lookup('overlay.ovn._settings', 'resources.has_base_names') and not __common_db.missing

- name: Assign the external interfaces and tunnels to hosts
  overlay.ovn._plan:
    step: features.external_ports.assign
  run_once: true

- name: Validate the external interfaces and tunnels
  ansible.builtin.import_tasks: validate.yml
