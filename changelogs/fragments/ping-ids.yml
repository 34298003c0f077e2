# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - >-
    status playbook - on the userspace datapath, no longer report ``packet-size`` or ``ping-failed`` because a test of packet sizes used
    the ICMP ID of another instance.
