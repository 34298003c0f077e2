# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
security_fixes:
  - >-
    import_lxd - a NIC's default action ``allow`` was imported although the network has ACLs, in which case current releases of LXD and Incus
    ignore it. A takeover then opened the NIC's ports. Check earlier imports for ``security_acls_default_*_action: allow`` on NICs.
  - >-
    import_lxd - Incus's keys ``security.mac_filtering``, ``security.ipv4_filtering`` and ``security.ipv6_filtering`` were dropped. They now
    become ``port_security: true``. Add that option to the NICs of earlier imports.
breaking_changes:
  - >-
    import_lxd - every unmapped ``security.*`` key prevents a takeover, and so does a NIC that reverses a default action of a network with
    ACLs. Unset the key in the daemon, import again, and add what you need to the imported inventory.
