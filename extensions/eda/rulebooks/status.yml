# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# When a chassis is lost or a gateway moves, look at the whole cluster, once for all that happens within a minute:
#   OVN_SB_DB=ssl:198.18.0.11:6642 ansible-rulebook --rulebook overlay.ovn.status --inventory inventory.yml
# OVN_CA_CERT, OVN_CERTIFICATE and OVN_PRIVATE_KEY name its files: a host of the group ovn_clients has them in /etc/ovn/pki/central/current.
- name: OVN
  hosts: all
  sources:
    - overlay.ovn.ovn:
  rules:
    - name: Look what is wrong
      condition: event.event == "chassis_lost" or event.event == "gateway_moved"
      throttle:
        once_within: 1 minute
        group_by_attributes:
          - event.event
      action:
        run_playbook:
          name: overlay.ovn.status
