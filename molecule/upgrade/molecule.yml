# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The tests recreate the lab for each pair of OVN releases, because each pair starts from a different Debian suite.
scenario:
  test_sequence: [verify]
