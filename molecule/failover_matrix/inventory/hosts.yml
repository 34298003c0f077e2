# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The first layout. The files in ../layouts extend it.
ovn_central:
  hosts:
    host1:
ovn_chassis:
  hosts:
    host1: {ansible_host: 198.18.0.11}
    host2: {ansible_host: 198.18.0.12}
ovn_gateways:
  hosts:
    host1:
    host2:
lab:
  children:
    ovn_chassis:
