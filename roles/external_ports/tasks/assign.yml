# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the OVN names of renamed networks
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: read_document
  when: lookup('overlay.ovn._settings', 'resources.has_base_names') and not __common_db.missing

- name: Assign the external interfaces and tunnels to hosts
  overlay.ovn._plan:
    step: features.external_ports.assign
  run_once: true

- name: Validate the external interfaces and tunnels
  ansible.builtin.import_tasks: validate.yml
