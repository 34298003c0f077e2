# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - A RAFT leader change no longer fails a waiting task with a false certificate error, and a task that reads continues on the new leader
    if the old one stops responding.
  - networks - the rollback data is correct if a RAFT leader change interrupts the reply to the transaction.
