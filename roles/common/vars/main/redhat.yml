# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# RHEL, CentOS Stream and their children, by the names of CentOS' NFV SIG and of RDO. The units are those of OVN's folder rhel.
__common_redhat:
  package_manager: rpm
  central_packages: [ovn25.03-central, python3-ovsdbapp]
  chassis_packages: [ovn25.03-host, openvswitch3.5, python3-ovsdbapp, python3-pyroute2]
  ovs_service: openvswitch
  controller_service: ovn-controller
  central_units: true
  central_options_file: /etc/sysconfig/ovn-northd
  central_options_variable: OVN_NORTHD_OPTS
  service_user: openvswitch
  nsd_folder: /etc/nsd/conf.d
