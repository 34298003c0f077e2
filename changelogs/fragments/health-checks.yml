# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - status playbook - an IPsec tunnel counts as working only if packets arrive during the run. A tunnel that had worked once used to pass.
  - status playbook - a NIC whose host interface is down, and a frozen Open vSwitch daemon, are reported as such.
minor_changes:
  - >-
    status playbook - new checks ``flows-missing``, ``flow-restore-wait``, ``ovsdb-down``, ``certificate-missing``, ``uplink-down``,
    ``uplink-gateway`` and ``uplink-mtu``. Tunnels without BFD are tested with frames.
  - status playbook - findings are printed once and grouped by cause, which the JSON report gives as ``caused_by``.
  - metrics role - new alerts ``OVNFlowsMissing`` and ``OVNFlowRestoreStuck``.
  - health_info - new subsets ``ovsdb`` and ``forwarding``, and new options ``pings`` and ``uplinks``.
  - ipsec_info - new option ``since``.
  - survey - new option ``keep_going``.
