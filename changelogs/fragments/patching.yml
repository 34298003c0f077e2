# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - return_to_service - the tunnel test visits each chassis twice instead of three times.
bugfixes:
  - >-
    A host that freezes or loses power during a task now counts as unreachable after a minute, instead of blocking the playbook. The
    collection appends ``-o ServerAliveInterval=15`` to your SSH arguments. An interval in those arguments takes precedence, but one in
    ``~/.ssh/config`` does not.
