# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - >-
    A frozen host no longer hangs a play in which another task, such as fact gathering or a reboot, opened the SSH connection. The
    collection's first task now replaces that connection with one that sends keepalives. To avoid this second login, set
    ``ServerAliveInterval`` in your SSH arguments.
