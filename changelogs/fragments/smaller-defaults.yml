# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - >-
    Scheduled backups are named ``TIMESTAMP-scheduled``, never displace manual ones, and take no more disk space than they leave free.
    The backups of earlier releases count as manual ones.
  - The default package lists of Debian, Ubuntu and Fedora include ``logrotate``.
  - pki_info - return ``issuers``.
bugfixes:
  - network, networks - a new network gets the MTU of the site, which ``site`` stores with the new option ``underlay``, instead of 1442.
  - >-
    network - ``flavor: incus`` defaults to ``l2proxy: dnat_and_snat``. With ``arp_proxy``, standby gateways attracted inbound traffic, and
    nothing answered before OVN 23.06. Set ``l2proxy: arp_proxy`` to keep it.
  - undo playbook - with ``ovn_undo_since``, a deleted and recreated network loses its later gateways if a former one works.
  - status playbook - report a host certificate from an untrusted CA as ``certificate-untrusted``.
  - An unreachable DNS server no longer stops a playbook that only updates its records.
