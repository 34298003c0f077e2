# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# One site, written in five ways, and runs that end early or overlap.
scenario:
  test_sequence: [prepare, verify]
