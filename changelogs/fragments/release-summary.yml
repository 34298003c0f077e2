# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
release_summary: >-
  The default settings are safer in this release. Machines on an uplink can no longer route into private subnets, a NIC can no longer match
  an allow rule with another's address, and ``site`` installs daily backups and, from three chassis on, uplink failover. Instances can
  resolve the names of their peers. Read the porting guide below before you update, because some paths close, some variables and playbooks
  have new names, and ``site`` changes deployed networks only after you confirm with ``-e ovn_accept_format=8``.
