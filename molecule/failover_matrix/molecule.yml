# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The hosts of molecule/inventory. The tests deploy the site, and grow it through the layouts.
scenario:
  test_sequence: [prepare, verify]
