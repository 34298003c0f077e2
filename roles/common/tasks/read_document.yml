# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# common_patience: for how many seconds, where the database need not be there yet. The result has no document then.
# common_membership: whether to read the gateway memberships too.
- name: Read the network configuration stored in the northbound database
  overlay.ovn.networks_info:
    instances: "{{ __common_run.only or omit }}"
    document_only: true
    membership: "{{ common_membership | default(false) }}"
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound if common_membership | default(false) else omit }}"
    timeout: "{{ common_patience | default(omit) }}"
  register: __common_remembered
  failed_when:
    - __common_remembered is failed or common_membership | default(false) and __common_remembered.membership is not defined
    - common_patience is not defined
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"
