# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Added to the inventory of both sites to grow the standalone databases into a RAFT cluster that spans the sites.
ovn_interconnect:
  hosts:
    host1: {ansible_host: 198.18.0.11}
    host3: {ansible_host: 198.18.0.13}
