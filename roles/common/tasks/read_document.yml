# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# common_networks: the networks that are asked about, if not all.
# common_patience: for how many seconds, where the database need not be there yet. The result has no document then.
- name: Read what the northbound database remembers
  overlay.ovn.networks_info:
    names: "{{ common_networks | default(omit) }}"
    instances: "{{ __common_only or omit }}"
    document_only: true
    nb_connection: "{{ __common_northbound }}"
    timeout: "{{ common_patience | default(omit) }}"
  register: __common_remembered
  failed_when: __common_remembered is failed and common_patience is not defined
  run_once: true
  delegate_to: "{{ __common_northbound_host }}"
  environment: "{{ __common_credentials }}"
