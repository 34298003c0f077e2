# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The flow-restore-wait flag and the BFD settings that ovn-controller has left are deleted when ovs-vswitchd starts."""

from __future__ import annotations

import os
import shlex
import subprocess

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.system.flow_restore import DROP_IN, FLAG, MANAGED_RESTORE

pytestmark = pytest.mark.once


def set_flag(host, by_controller):
    keys = [f"other_config:{FLAG}=true", *([f"external_ids:{MANAGED_RESTORE}=true"] if by_controller else [])]
    subprocess.run(["ovs-vsctl", f"--db={host.server.endpoint}", "--no-wait", "set", "Open_vSwitch", ".", *keys], check=True)


def run_drop_in(host, state):
    (host.folder / "db.sock").symlink_to(host.server.socket)
    for command in DROP_IN.split("ExecStartPre=-")[1:]:
        shell, option, script = shlex.split(command.replace("\\\n", " "), comments=True)
        subprocess.run(
            [shell, option, f"systemctl() {{ echo {state}; }}; {script}"], env={**os.environ, "OVS_RUNDIR": str(host.folder)}, check=True
        )


def has_flag(host):
    return FLAG in host.rows("Open_vSwitch", "other_config")[0]["other_config"]


@pytest.mark.parametrize("by_controller, state, kept", [(True, "inactive", False), (True, "reloading", True), (False, "inactive", True)])
def test_the_drop_in_deletes_only_the_flag_of_ovn_controller(host, by_controller, state, kept):
    set_flag(host, by_controller)
    run_drop_in(host, state)
    assert has_flag(host) == kept


@pytest.mark.parametrize("by_controller", [True, False])
def test_removing_the_chassis_deletes_the_flag_of_ovn_controller(host, by_controller):
    set_flag(host, by_controller)
    host.run("chassis", state="absent")
    assert has_flag(host) != by_controller and MANAGED_RESTORE not in host.external_ids


@pytest.mark.parametrize("state, kept", [("inactive", {"other"}), ("reloading", {"other", "ovn-a-0", "ovn-b-0"})])
def test_the_drop_in_disables_bfd_only_on_the_tunnels_of_ovn(host, state, kept):
    commands = [
        "add-br br0",
        *(f"add-port br0 ovn-{name}-0 external_ids:ovn-chassis-id={name}@198.18.0.1" for name in "ab"),
        "add-port br0 other",
        *(f"set Interface {name} bfd:enable=true" for name in ("other", "ovn-a-0", "ovn-b-0")),
    ]
    subprocess.run(["ovs-vsctl", f"--db={host.server.endpoint}", "--no-wait", *" -- ".join(commands).split()], check=True)
    run_drop_in(host, state)
    assert {row["name"] for row in host.rows("Interface", "name", "bfd") if row["bfd"]} == kept
