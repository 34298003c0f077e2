# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The hosts of molecule/inventory. The tests deploy the site, and grow it through the layouts.
# Failures of power, cables and daemons in each layout give the table in guide_failover.rst.
scenario:
  test_sequence: [prepare, verify]
