# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The names of packages, services and files on each supported distribution."""

from __future__ import annotations

from dataclasses import dataclass, replace

LIBRARIES = ["python3-ovsdbapp", "python3-pyroute2"]


@dataclass(frozen=True)
class Distribution:
    """The defaults of one distribution family. The first package of each list shows whether OVN is installed."""

    package_manager: str
    central_packages: list[str]
    chassis_packages: list[str]
    ovs_service: str
    controller_service: str
    # Whether the central role must add a systemd unit for each daemon.
    central_units: bool
    central_options_file: str
    central_options_variable: str
    service_user: str
    nsd_folder: str


DEBIAN = Distribution(
    package_manager="apt",
    central_packages=["ovn-central", "python3-ovsdbapp", "logrotate"],
    chassis_packages=["ovn-host", "openvswitch-switch", *LIBRARIES, "logrotate"],
    ovs_service="openvswitch-switch",
    controller_service="ovn-host",
    central_units=False,
    central_options_file="/etc/default/ovn-central",
    central_options_variable="OVN_CTL_OPTS",
    service_user="root",
    nsd_folder="/etc/nsd/nsd.conf.d",
)
REDHAT = Distribution(
    package_manager="rpm",
    # redhat.py adds OVN and Open vSwitch, whose names depend on the host's repositories.
    central_packages=["python3-ovsdbapp"],
    chassis_packages=LIBRARIES,
    ovs_service="openvswitch",
    controller_service="ovn-controller",
    central_units=True,
    central_options_file="/etc/sysconfig/ovn-northd",
    central_options_variable="OVN_NORTHD_OPTS",
    service_user="openvswitch",
    nsd_folder="/etc/nsd/conf.d",
)
DISTRIBUTIONS = {
    "Debian": DEBIAN,
    "RedHat": REDHAT,
    "Fedora": replace(
        REDHAT, central_packages=DEBIAN.central_packages, chassis_packages=["ovn-host", "openvswitch", *LIBRARIES, "logrotate"]
    ),
    # openSUSE and SLES have no package of ovsdbapp.
    "Suse": replace(
        REDHAT,
        central_packages=["ovn-central", "python3-openvswitch"],
        chassis_packages=["ovn-host", "openvswitch", "python3-openvswitch", "python3-pyroute2"],
    ),
}
