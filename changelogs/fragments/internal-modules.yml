# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - >-
    The modules ``container_driver``, ``container_info``, ``health_info``, ``host_integration``, ``interconnect_daemon``,
    ``interconnect_database_info``, ``ipsec_host``, ``package_facts``, ``survey``, ``undo_history`` and ``upgrade_info`` serve only the
    roles, and are now internal. They still work, but any release can change them.
