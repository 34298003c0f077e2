# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Record the feature if the instances playbook adds the first container
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: record_feature
  vars:
    common_feature: "{{ __containers_settings.record }}"
  when:
    - __common_play == 'instances'
    - (__containers_settings.docker_networks + __containers_settings.podman_networks + __containers_settings.pools) | length > 0

- name: Update the runtime networks after NICs have changed
  ansible.builtin.import_tasks: main.yml
  when: __containers_settings.nics_change
