# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
all:
  children:
    ovn_gateways:
      hosts:
        host1:
        host2:
