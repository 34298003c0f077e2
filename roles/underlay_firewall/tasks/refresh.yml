# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the tunnel addresses from the southbound database
  overlay.ovn._plan:
    step: features.underlay_firewall.feature.read_chassis
  run_once: true
  delegate_to: "{{ __common_db.host or inventory_hostname }}"
  environment: "{{ __common_db.credentials }}"

- name: Update the underlay firewall
  ansible.builtin.import_tasks: present.yml
