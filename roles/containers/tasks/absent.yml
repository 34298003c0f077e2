# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The site playbook keeps the networks of NICs that are no longer listed but were not deleted.
- name: Delete the network drivers and networks of Docker and Podman
  overlay.ovn.container_driver:
    detached_nics: "{{ __containers_settings.detached_nics }}"
    state: "{{ 'present' if __common_play is defined else 'absent' }}"
  register: __containers_removal
