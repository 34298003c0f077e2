# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The hosts are those of molecule/inventory, in the groups that the deployed site has.
all:
  children:
    lab:
    ovn_central:
      hosts:
        host2:
        host3:
    ovn_dns:
      hosts:
        outside:
