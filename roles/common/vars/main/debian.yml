# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Debian and its children. Of each list of packages, the first says whether OVN is there.
__common_debian:
  package_manager: apt
  central_packages: [ovn-central, python3-ovsdbapp]
  chassis_packages: [ovn-host, openvswitch-switch, python3-ovsdbapp, python3-pyroute2]
  ovs_service: openvswitch-switch
  controller_service: ovn-host
  central_units: false
  central_options_file: /etc/default/ovn-central
  central_options_variable: OVN_CTL_OPTS
  service_user: root
  nsd_folder: /etc/nsd/nsd.conf.d
