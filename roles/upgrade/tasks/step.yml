# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# __upgrade_step and __upgrade_title name the step. __upgrade_options holds the options that only this step needs.
- name: "{{ __upgrade_title }}"
  overlay.ovn.upgrade_step:
    step: "{{ __upgrade_step }}"
    central: "{{ __upgrade_central }}"
    chassis: "{{ __upgrade_chassis }}"
    rollback: "{{ ovn_upgrade_rollback }}"
    timeout: "{{ ovn_upgrade_timeout }}"
    ovs_service: "{{ __common_host.ovs_service }}"
    controller_service: "{{ __common_host.controller_services | last }}"
    packages: "{{ __upgrade_options.packages | default(omit) }}"
    settings: "{{ __upgrade_options.settings | default(omit) }}"
    evacuate: "{{ __upgrade_options.evacuate | default(omit) }}"
    user_tasks: "{{ __upgrade_has_tasks }}"
  register: __upgrade_result
