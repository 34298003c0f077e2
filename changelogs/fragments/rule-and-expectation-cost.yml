# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - An ACL rule that lists more than 48 NICs of a network is split into several rows, so a new NIC no longer reinstalls all of its OpenFlow
    rules. The next run of ``site`` updates existing rows and keeps open connections.
  - reachability - NICs that the logical flows treat alike share their traces, which speeds up expectations between large groups.
  - networks - a task without changes evaluates ``expectations`` without copying the databases, or only validates them with
    ``verify_unchanged=false``. With unchanged networks, ``site`` traces only at the end of the run, unless ``ovn_simulate=required``.
