# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Run the status playbook when a chassis is lost or a gateway fails over, at most once a minute for each event type.
#   OVN_SB_DB=ssl:198.18.0.11:6642 ansible-rulebook --rulebook overlay.ovn.status --inventory inventory.yml
# For TLS, set OVN_CA_CERT, OVN_CERTIFICATE and OVN_PRIVATE_KEY. Hosts in ovn_clients have these files in /etc/ovn/pki/central/current.
- name: Monitor OVN chassis and gateways
  hosts: all
  sources:
    - overlay.ovn.ovn:
  rules:
    - name: Report the status of the site
      condition: event.event == "chassis_lost" or event.event == "gateway_moved"
      throttle:
        once_within: 1 minute
        group_by_attributes:
          - event.event
      action:
        run_playbook:
          name: overlay.ovn.status
