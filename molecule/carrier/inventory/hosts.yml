# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
all:
  children:
    ovn_central:
      hosts:
        host2:
        host3:
    ovn_gateways:
      hosts:
        host3:
