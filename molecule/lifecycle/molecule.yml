# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The hosts of molecule/inventory. The tests generate the inventory and deploy the site over SSH.
scenario:
  test_sequence: [prepare, verify]
