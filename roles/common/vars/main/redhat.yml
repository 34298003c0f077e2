# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# RHEL, CentOS Stream and their children, by the names of CentOS' NFV SIG and of RDO. The units are those of OVN's folder rhel.
__common_redhat:
  package_manager: rpm
  # RDO's wrapper packages select the OVN and Open vSwitch releases that match its python3-ovsdbapp.
  central_packages: [rdo-ovn-central, python3-ovsdbapp]
  chassis_packages: [rdo-ovn-host, rdo-openvswitch, python3-ovsdbapp, python3-pyroute2]
  ovs_service: openvswitch
  controller_service: ovn-controller
  central_units: true
  central_options_file: /etc/sysconfig/ovn-northd
  central_options_variable: OVN_NORTHD_OPTS
  service_user: openvswitch
  nsd_folder: /etc/nsd/conf.d
