# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - status playbook - send a packet through each network's router to the uplink's gateway, and fail if the path is dead.
    ``ovn_status_probe_routers`` turns this off, and ``ovn_status_skip`` excludes networks and instances from test packets.
  - status playbook - compare each host's system ID, addresses, southbound database and port bindings with the inventory. Report cloned hosts,
    full connection tables, unmanaged rules and host interfaces without a logical port.
  - chassis - warn if the userspace datapath cannot use the tunnel address, because the address is not on a bridge.
bugfixes:
  - status playbook - an unmanaged ACL or router policy no longer excuses a lost ping.
  - status playbook - a working instance that ignores pings causes a warning instead of an error.
