# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Run the drift playbook when rows of managed networks are changed outside Ansible. Changes within ten seconds cause one run.
#   ansible-rulebook --rulebook overlay.ovn.drift --inventory inventory.yml --env-vars OVN_NB_DB
# Set OVN_NB_DB and OVN_SB_DB to the database endpoints. For TLS, also set OVN_CA_CERT, OVN_CERTIFICATE and OVN_PRIVATE_KEY.
- name: Monitor OVN networks for drift
  hosts: all
  sources:
    - overlay.ovn.ovn:
        nb_connection: "{{ OVN_NB_DB }}"
  rules:
    - name: Report differences from the inventory
      condition: event.event == "row_changed"
      throttle:
        once_after: 10 seconds
        group_by_attributes:
          - event.event
      action:
        run_playbook:
          name: overlay.ovn.drift
