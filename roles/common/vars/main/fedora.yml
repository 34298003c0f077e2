# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Where Fedora differs from RHEL.
__common_fedora:
  central_packages: [ovn-central, python3-ovsdbapp]
  chassis_packages: [ovn-host, openvswitch, python3-ovsdbapp, python3-pyroute2]
