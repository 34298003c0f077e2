# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The sites east and west have separate inventories, so the tests run the playbooks themselves.
# They cover peering, failover and certificates.
scenario:
  test_sequence: [prepare, verify]
