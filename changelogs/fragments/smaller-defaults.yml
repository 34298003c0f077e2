# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
breaking_changes:
  - >-
    site playbook - central hosts get a daily backup, which ``ovn_restore_backup=last`` can select. To turn it off, set
    ``ovn_central_backup_schedule: false``; removing the variable, or ``schedule`` or ``keep`` of ``backup_timer``, keeps the last value.
  - >-
    site playbook - hosts in ``ovn_dns`` that have ``ovn_dns_zones`` are deployed and kept up to date. To leave them to the ``dns``
    playbook, set ``ovn_dns_auto_update: false``.
  - >-
    networks - a new target that is the address of a forward or load balancer is rejected, and so is a newly connected external interface
    or tunnel without ``ipv6_address``. Target the instances, and set ``ipv6_address`` to ``none`` or ``auto``.
minor_changes:
  - >-
    Scheduled backups are named ``TIMESTAMP-scheduled``, never displace manual ones, and take no more disk space than they leave free.
    The backups of earlier releases count as manual ones.
  - The default package lists of Debian, Ubuntu and Fedora include ``logrotate``.
  - pki_info - return ``issuers``.
bugfixes:
  - network, networks - a new network gets the MTU of the site, which ``site`` stores with the new option ``underlay``, instead of 1442.
  - "network - before OVN 23.06, ``flavor: incus`` defaults to ``l2proxy: dnat_and_snat``, because ``arp_proxy`` cannot work there."
  - undo playbook - with ``ovn_undo_since``, a deleted and recreated network loses its later gateways if a former one works.
  - status playbook - report a host certificate from an untrusted CA as ``certificate-untrusted``.
  - An unreachable DNS server no longer stops a playbook that only updates its records.
