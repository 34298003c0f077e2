# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Where openSUSE and SLES differ from RHEL. They have no package of ovsdbapp.
__common_suse:
  central_packages: [ovn-central, python3-openvswitch]
  chassis_packages: [ovn-host, openvswitch, python3-openvswitch, python3-pyroute2]
