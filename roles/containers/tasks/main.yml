# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Configure the network drivers and networks of Docker and Podman
  overlay.ovn.container_driver:
    docker_networks: "{{ __containers_settings.docker_networks }}"
    podman_networks: "{{ __containers_settings.podman_networks }}"
    pools: "{{ __containers_settings.pools }}"
    detached_nics: "{{ __containers_settings.detached_nics }}"
    state: "{{ ovn_state | default('present') }}"
