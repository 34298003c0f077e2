# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# When somebody changes rows of the networks by hand, say all that differs from the inventory, once for all that happens within ten seconds:
#   ansible-rulebook --rulebook overlay.ovn.drift --inventory inventory.yml --env-vars OVN_NB_DB
# OVN_NB_DB and OVN_SB_DB say where the databases listen; status.yml says which files they ask for.
- name: OVN's rows
  hosts: all
  sources:
    - overlay.ovn.ovn:
        nb_connection: "{{ OVN_NB_DB }}"
  rules:
    - name: Look what differs
      condition: event.event == "row_changed"
      throttle:
        once_after: 10 seconds
        group_by_attributes:
          - event.event
      action:
        run_playbook:
          name: overlay.ovn.drift
