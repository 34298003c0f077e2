# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check that changes reach all chassis after the upgrade
  ansible.builtin.import_tasks: verify.yml
  vars:
    __upgrade_verified: "{{ __upgrade_plan.chassis }}"

- name: Adapt the existing networks to the installed release of OVN
  overlay.ovn.networks:
    refresh: true
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials | combine({'OVN_ACCEPT_FORMAT': 'later'}) }}"

- name: Record that the upgrade is complete
  overlay.ovn.upgrade_step:
    step: finish
  module_defaults:
    overlay.ovn.upgrade_step: "{{ __upgrade_settings.arguments }}"
