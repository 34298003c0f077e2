# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - site playbook - the roles for BGP, metrics and scheduled backups run only on hosts that differ from the inventory.
  - survey - add the checks ``bgp_speaker``, ``backup_timer`` and ``metrics_timer``, and the options ``independent`` and ``secret_digest``.
bugfixes:
  - site playbook - accept the tag ``ovn_external_ports``.
security_fixes:
  - >-
    bgp_speaker - a password that contains a backslash, or both kinds of quotes, is no longer written to the system log of the gateway
    host. Replace such passwords.
