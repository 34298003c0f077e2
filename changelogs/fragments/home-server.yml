# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
breaking_changes:
  - uplink - ``docker_firewall`` and ``ovn_docker_firewall`` also apply to an uplink on an existing Linux bridge. They accept all packets
    that enter and leave through that bridge, including those of other virtual machines. If you relied on Docker's firewall to block some of
    them, add rules to ``DOCKER-USER``.
  - status playbook - the playbook now fails if a firewall drops the packets on an uplink's Linux bridge, or if the uplink's port has left
    that bridge. Follow the printed remedy, or exclude the check with ``ovn_status_ignore``.
minor_changes:
  - site and status playbooks - report a firewall that drops the packets on an uplink's Linux bridge (``uplink-firewall``), a port that has
    left that bridge (``uplink-down``), and a host that ignores router advertisements because of a managed bridge (``bridge-host-ipv6``).
  - drift playbook - name the interface settings that differ.
bugfixes:
  - uplink - an uplink returns when its parent is recreated, for example by ``systemctl restart networking``. The next run updates the
    uplink's unit without interrupting traffic.
  - nic, uplink - harmless values of ``rp_filter`` and ``forwarding``, which udev and Docker set at boot, no longer count as drift.
  - status playbook - the remedy of ``chassis-database`` covers a central host whose address has changed.
