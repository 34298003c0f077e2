# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - host modules - an Open vSwitch that is stopped is told with the service to start, a database whose disk is full with what to look at.
