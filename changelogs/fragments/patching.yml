# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - upgrade playbook - handlers of ``ovn_upgrade_tasks`` run before the host's health check and return, instead of after them.
  - Errors about options that the installed OVN lacks no longer advise an upgrade, for which Debian may have no package.
  - return_to_service - the tunnel test visits each chassis twice instead of three times.
bugfixes:
  - >-
    A host that freezes or loses power during a task now counts as unreachable after a minute, instead of blocking the playbook. The
    collection appends ``-o ServerAliveInterval=15`` to your SSH arguments. An interval in those arguments takes precedence, but one in
    ``~/.ssh/config`` does not.
  - >-
    upgrade playbook - two overlapping runs could take two RAFT members down together. A second run now fails while the first has a host in
    maintenance, and otherwise takes over and stops the first.
  - upgrade playbook - after a refused gateway move, later runs no longer fail if the host has become the only gateway.
  - site - resumes the MAC aging that an upgrade had paused, if a backup from that period was restored and no upgrade is unfinished.
