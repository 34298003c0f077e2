# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Break real daemons and compare the findings."""

from __future__ import annotations

import signal
import subprocess
from contextlib import ExitStack

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.control_plane import _rejections

from ...support.chassis import Vswitchd
from ...support.deployment import Deployment, appctl
from ...support.servers import Server
from .conftest import UPLINK, expect, inspect, run


@pytest.mark.each_release
@pytest.mark.root
def test_paused_and_stopped_daemons_explain_their_symptoms(site: Deployment) -> None:
    appctl(site.folder, "ovn-northd", "pause")
    expect(site, "error northd-down central")
    appctl(site.folder, "ovn-northd", "resume")
    appctl(site.chassis[1].folder, "ovn-controller", "debug/pause")
    site.nbctl("--wait=sb sync")
    expect(site, "error controller-down hv1")
    appctl(site.chassis[1].folder, "ovn-controller", "debug/resume")
    expect(site)
    site.chassis[0].vsctl(f"set Open_vSwitch . external_ids:ovn-remote=unix:{site.folder}/none")
    expect(site, "error controller-down hv0")
    appctl(site.chassis[1].folder, "ovn-controller", "exit")
    expect(site, "error controller-down hv0", "error controller-down hv1")
    appctl(site.chassis[1].folder, "ovs-vswitchd", "exit")
    expect(site, "error vswitchd-down hv1", "error controller-down hv0")


@pytest.mark.each_release
@pytest.mark.root
def test_flushed_flows_are_reported_even_after_later_changes(site: Deployment) -> None:
    # Changing the fail mode flushes the flows, unless ovn-controller reverts the change before ovs-vswitchd has read it.
    appctl(site.chassis[1].folder, "ovn-controller", "debug/pause")
    for mode in ("standalone", "secure"):
        site.chassis[1].vsctl(f"set-fail-mode br-int {mode}")
    appctl(site.chassis[1].folder, "ovn-controller", "debug/resume")
    site.nbctl("ls-add ls0 -- lsp-add ls0 lp0")
    site.chassis[1].vsctl("add-port br-int lp0", "set Interface lp0 type=dummy external_ids:iface-id=lp0")
    site.nbctl("wait-until Logical_Switch_Port lp0 up=true")
    expect(site, "error flows-missing hv1")
    site.chassis[1].appctl("bridge/reconnect")
    expect(site)


@pytest.mark.each_release
@pytest.mark.root
def test_flow_restore_wait_is_harmless_while_ovn_controller_manages_it(short_path, schema_root) -> None:
    def vsctl(command: str) -> None:
        subprocess.run(["ovs-vsctl", f"--db={server.endpoint}", "--timeout=60", *command.split()], check=True)

    def waits() -> bool:
        return inspect(short_path, "forwarding")["forwarding"]["flow_restore_wait"]

    with ExitStack() as stack:
        server = Server(short_path, schema_root, "Open_vSwitch")
        stack.callback(server.stop)
        (short_path / "db.sock").symlink_to(server.socket)
        (short_path / "ovs-vswitchd.ctl").symlink_to(short_path / "vswitchd.ctl")
        vsctl("--no-wait init -- set Open_vSwitch . other_config:flow-restore-wait=true external_ids:ovn-managed-flow-restore-wait=true")
        stack.callback(Vswitchd(short_path, schema_root, server, ("--enable-dummy",)).stop)
        vsctl("add-br br-int -- set Bridge br-int datapath_type=dummy")
        assert waits()
        for value in ("false", "true"):
            vsctl(f"set Open_vSwitch . other_config:flow-restore-wait={value}")
            assert not waits()
        vsctl("remove Open_vSwitch . external_ids ovn-managed-flow-restore-wait")
        assert waits()


@pytest.mark.once
@pytest.mark.root
def test_hung_northd(site: Deployment) -> None:
    site.northd.process.send_signal(signal.SIGSTOP)
    site.nbctl("set NB_Global . nb_cfg=5")
    assert inspect(site.folder, "northd", timeout=1)["northd"] == {"state": "unresponsive"}
    sync = run("sync_info", nb_connection=[site.northbound.endpoint], sb_connection=[site.southbound.endpoint], wait_timeout=0)
    assert (sync["nb_cfg"], sync["sb_cfg"], sync["lagging"]) == (5, 0, [])
    site.northd.process.send_signal(signal.SIGCONT)
    expect(site)


@pytest.mark.once
@pytest.mark.root
def test_version_skew_is_an_error_only_for_a_pinned_chassis(site: Deployment) -> None:
    site.northd.process.kill()
    site.chassis[0].vsctl("set Open_vSwitch . external_ids:ovn-match-northd-version=true")
    site.sbctl("set SB_Global . options:northd_internal_version=99.03.0-1.0.0-1.1 nb_cfg=1")
    site.nbctl("set NB_Global . nb_cfg=1")
    expect(site, "error northd-down central", "error version-pinned hv0", "warning version-skew hv1")


def restrict(site: Deployment, restriction: str) -> None:
    """Move hv1 to a restricted southbound connection, and give it a change to acknowledge."""
    site.sbctl(f"set-connection {restriction} punix:{site.folder}/rbac")
    appctl(site.folder, "ovnsb_db", "ovsdb-server/add-remote", "db:OVN_Southbound,SB_Global,connections")
    site.chassis[1].vsctl(f"set Open_vSwitch . external_ids:ovn-remote=unix:{site.folder}/rbac")
    expect(site)
    site.nbctl("--wait=sb sync")


@pytest.mark.root
def test_rbac_rejection(site: Deployment) -> None:
    """A client without a certificate has no name, so the role denies every update of its chassis records."""
    restrict(site, "role=ovn-controller")
    expect(site, "error rbac-rejected hv1")
    site.chassis[1].vsctl(f"set Open_vSwitch . external_ids:ovn-remote={site.southbound.endpoint}")
    expect(site, "warning rbac-rejected hv1")


@pytest.mark.long
def test_read_only_connection(site: Deployment) -> None:
    restrict(site, "read-only")
    expect(site, "error transaction-rejected hv1")


@pytest.mark.once
@pytest.mark.root
def test_cut_underlay_takes_bfd_down(site: Deployment) -> None:
    for each in site.chassis:
        each.vsctl(
            "add-br br-ext", "set Bridge br-ext datapath_type=dummy", "set Open_vSwitch . external_ids:ovn-bridge-mappings=UPLINK:br-ext"
        )
    network = {
        "name": "net1",
        "network": "UPLINK",
        "ipv4_address": "10.10.1.1/24",
        "ipv4_nat": False,
        "ipv6_address": "none",
        "chassis": ["hv0", "hv1"],
    }
    run("networks", nb_connection=[site.northbound.endpoint], uplinks=[UPLINK], networks=[network])
    for each, other in zip(site.chassis, reversed(site.chassis)):
        each.appctl("tnl/neigh/set", "br-phys", other.address, other.mac)
    site.chassis[0].vsctl("wait-until Interface ovn-hv1-0 bfd_status:state=up")
    expect(site)
    for peers in (["hv1"], []):
        sampled = inspect(site.chassis[0].folder, "switch", "forwarding", peers=peers)
        assert [each["chassis"] for each in sampled["switch"]["tunnels"]] == peers and len(sampled["forwarding"]["counters"]) == len(peers)
    site.chassis[1].vsctl("del-port wire")
    expect(site, "error tunnel-down hv0")


@pytest.mark.once
@pytest.mark.root
def test_unfinished_upgrade_is_a_warning(site: Deployment) -> None:
    (site.chassis[0].folder / "upgrade.json").write_text('{"active": true}')
    expect(site, "warning upgrade-unfinished")


@pytest.mark.once
@pytest.mark.parametrize(("is_rejected", "expected"), [(True, ["rbac-rejected"]), (False, [])])
def test_a_denied_registration_is_reported_only_while_it_lasts(is_rejected: bool, expected: list[str]) -> None:
    error = 'RBAC rules for client "hv0" role "ovn-controller" prohibit row insertion into table "Chassis_Private".'
    findings = _rejections("hv0", "ovn-controller", {"rejected": is_rejected, "last_error": error}, [])
    assert [each.id for each in findings] == expected
