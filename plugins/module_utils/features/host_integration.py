# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The host_integration module: exempt the OVN services from needrestart, let Open vSwitch start without OVN, and clean up."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from ..system import flow_restore
from ..system.files import remove_empty_directories
from ..system.host_changes import Host, read
from .units import CHASSIS_SERVICES

ROOT = Path("/")
# Perl regular expressions for the units of each component. Each component has its own file, because a host can have several.
SERVICES = {
    "central": "ovn-(central|northd|ic|ovsdb-server-[ns]b)",
    "chassis": f"(ovn-(host|controller)|ovs-vswitchd|ovsdb-server|openvswitch(-switch)?|{'|'.join(CHASSIS_SERVICES).replace('.service', '')})",
    "interconnect": "ovn-(ic-db|ovsdb-server-ic-[ns]b)",
}
EXEMPTION = """\
# Managed by the Ansible collection overlay.ovn. Manual changes are overwritten.
# To restart these services safely after a library update, run the overlay.ovn.upgrade playbook.
$nrconf{override_rc}{qr(^%s(\\.service)?$)} = 0;
"""
ARGUMENTS = {
    "component": {"type": "str", "choices": list(SERVICES), "required": True},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "timeout": {"type": "int", "default": 60},
}


def run_host_integration(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Run the host_integration module and return its result."""
    host = Host(check_mode, params["timeout"])
    if params["component"] == "chassis":
        _update_switch_drop_in(host, params["state"] == "present")
    (exempt_from_needrestart if params["state"] == "present" else clean_up)(host, params["component"])
    return host.result()


def _update_switch_drop_in(host: Host, present: bool) -> None:
    """Every chassis gets the drop-in, because any package update can install an affected OVN release."""
    path = ROOT / flow_restore.DROP_IN_FILE
    if present:
        host.write(path, flow_restore.DROP_IN)
    elif path.exists() and host.announce(f"Delete {path}."):
        path.unlink()
        remove_empty_directories(path.parent)
    if host.diff and not host.check_mode and (ROOT / "run/systemd/system").is_dir():
        host.systemd.daemon_reload()


def _exemption_file(component: str) -> Path:
    return ROOT / f"etc/needrestart/conf.d/overlay-ovn-{component}.conf"


def exempt_from_needrestart(host: Host, component: str) -> None:
    """Write the exemption. Hosts with apt get it in advance, because needrestart may be installed later."""
    if (ROOT / "etc/apt").is_dir() or (ROOT / "etc/needrestart").is_dir():
        host.write(_exemption_file(component), EXEMPTION % SERVICES[component])


def clean_up(host: Host, component: str) -> None:
    """Delete the exemption of a removed component, the collection's empty files and directories, and its units that have no file."""
    exemption, roles = _exemption_file(component), ROOT / "etc/overlay-ovn/optional-roles"
    for path in (exemption, *([] if read(roles).strip() else [roles])):
        if path.exists() and host.announce(f"Delete {path}."):
            path.unlink()
    units = host.systemd.orphans("overlay-ovn-*") if (ROOT / "run/systemd/system").is_dir() else []
    if units and host.announce(f"Stop the deleted units {', '.join(units)}."):
        host.systemd.discard(*units)
    if host.diff and not host.check_mode:
        for directory in (ROOT / "etc/overlay-ovn", ROOT / "var/lib/overlay-ovn"):
            remove_empty_directories(*directory.glob("*"), directory)
        remove_empty_directories(ROOT / "etc/ovn/pki", ROOT / "etc/systemd/system/ovn-ovsdb-server-sb.service.d")
        if not (ROOT / "etc/needrestart/needrestart.conf").exists():
            remove_empty_directories(exemption.parent, exemption.parent.parent)
