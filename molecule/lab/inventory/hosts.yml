# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Beside molecule/inventory: all three hosts have the databases.
ovn_central:
  hosts:
    host2:
    host3:
