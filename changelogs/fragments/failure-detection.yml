# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - >-
    site playbook - with ``ovn_uplink_failover: true``, networks move to another gateway when an uplink loses its carrier.
  - network role - add ``ovn_gateway_detection_time``, which sets how soon BFD detects a crashed gateway.
bugfixes:
  - chassis role - a gateway that boots after a crash no longer attracts traffic while ovn-controller has not started.
