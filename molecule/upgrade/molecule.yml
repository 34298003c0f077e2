# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The tests recreate the lab for each pair of OVN releases, because each pair starts from a different Debian suite.
# They upgrade and roll back real packages: OVN 23.03 to 25.03 on a RAFT cluster, and 25.03 to 26.03 on a single central host.
# UPGRADE_TESTS=distribution selects the upgrade from Debian 12 to 13 instead.
scenario:
  test_sequence: [verify]
