# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A pool member moves between two real chassis that use RBAC, while ovn-northd is paused."""

from __future__ import annotations

import os
import signal
import subprocess
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health import control_plane
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.site import Site as Report

from ...support.deployment import Deployment
from ...support.northd import ovn_version
from ...support.pki import Pki
from ...support.ports import free_port
from ...support.servers import Server
from ...support.tenants import WAN, network, nic, uplinked
from ..acl.conftest import Site
from ..health.conftest import inspect, run

pytestmark = pytest.mark.root

MEMBER, PORT = nic("a1", 10), "overlay-a1-instance-a1h10-eth0"
MOVED = {**MEMBER, "requested_chassis": "hv1"}
# No instance answers, so a chassis reports the member as offline after a second.
POOL = {
    "network": "a1",
    "listen_address": "10.0.1.100",
    **{f"healthcheck_{name}": 1 for name in ("interval", "timeout", "failure_count")},
    "pools": [{"name": "web", "target_port": 80, "instances": [{"name": "a1h10"}]}],
    "ports": [{"protocol": "tcp", "listen_port": "80", "target_pool": "web"}],
}


def wait_until(condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.1)


@contextmanager
def paused(*processes: subprocess.Popen[bytes]) -> Iterator[None]:
    """Imitate busy daemons. The pause command of ovn-northd would make it recompute afterwards."""
    for process in processes:
        process.send_signal(signal.SIGSTOP)
    try:
        yield
    finally:
        for process in processes:
            process.send_signal(signal.SIGCONT)


class PoolSite(Deployment):
    """The member belongs on hv0, but has no interface yet."""

    def enable_rbac(self) -> None:
        pki, port = Pki(self.folder / "pki"), free_port()
        files = {}
        for name in ("central", "hv0", "hv1"):
            pki.served(folder=str(pki.folder / name), common_name=name, names=[name])
            files[name] = " ".join(f"{pki.folder}/{name}/current/{file}.pem" for file in ("key", "cert", "ca"))
        self.sbctl(f"set-connection role=ovn-controller pssl:{port}:127.0.0.1")
        self.southbound.stop()
        options = zip(("private-key", "certificate", "ca-cert"), files["central"].split())
        self.southbound.options = ("--remote=db:OVN_Southbound,SB_Global,connections", *(f"--{key}={path}" for key, path in options))
        self.southbound.start()
        for each in self.chassis:
            each.vsctl(f"set-ssl {files[each.name]}", f"set Open_vSwitch . external_ids:ovn-remote=ssl:127.0.0.1:{port}")
        self.nbctl("--wait=hv sync")

    def apply(self, check: bool = False, **options: Any) -> dict[str, Any]:
        defaults = {"sb_connection": [self.southbound.endpoint], "wait": "sb", "wait_timeout": 60, "drop_backends": False}
        return Site(self.northbound).document(check, **{**defaults, **options})

    def rows(self, table: str, *columns: str) -> list[dict[str, Any]]:
        with self.southbound.session() as session:
            return session.read([op.select(table, [["logical_port", "==", PORT]], list(columns))])[0]

    def start_member(self) -> None:
        self.chassis[0].plug({"member": PORT})
        wait_until(lambda: self.rows("Service_Monitor", "chassis_name", "status") == [{"chassis_name": "hv0", "status": "offline"}])
        self.chassis[1].plug({"member": PORT})

    @contextmanager
    def handover(self, move: Callable[[], object]) -> Iterator[None]:
        """Request the move, and let the chassis complete it while ovn-northd is paused."""
        with ExitStack() as stack:
            before = self.rows("Port_Binding", "requested_chassis")
            with paused(*(each.controller.process for each in self.chassis)):
                move()
                wait_until(lambda: self.rows("Port_Binding", "requested_chassis") != before)
                time.sleep(0.5)  # for ovn-northd to process its own writes
                stack.enter_context(paused(self.northd.process))
            (binding,) = self.rows("Port_Binding", "requested_chassis")
            wait_until(lambda: self.rows("Port_Binding", "chassis", "up") == [{"chassis": binding["requested_chassis"], "up": True}])
            yield

    def block(self) -> None:
        with self.handover(lambda: self.apply(network_nics=[MOVED], sb_connection=None)):
            pass
        assert self.rows("Service_Monitor", "chassis_name") == [{"chassis_name": "hv0"}]

    def findings(self) -> list[tuple[str, str, bool]]:
        """Return the severity and host of each finding about ovn-controller, and whether it names the member."""
        databases = {"nb_connection": [self.northbound.endpoint], "sb_connection": [self.southbound.endpoint]}
        observed = {each.name: {"health": inspect(each.folder, "controller")} for each in self.chassis}
        shared = {"sync": run("sync_info", wait_timeout=0, diagnostics=True, **databases)}
        found = list(control_plane.daemons(Report({}, observed, {}, {name: name for name in observed}, shared)))
        assert all(each.id == "rbac-rejected" and ("networks task" in each.remedy) == (PORT in each.message) for each in found)
        return [(each.severity, each.host, PORT in each.message) for each in found]

    def was_rejected(self, number: int) -> bool:
        return "prohibit modification of table" in (self.chassis[number].folder / "controller.log").read_text()

    def provoke_rejection(self) -> None:
        """Give hv1 something to write until its first probe has ended, from when on each transaction includes the health status."""

        def write() -> bool:
            self.sbctl("set Chassis_Private hv1 nb_cfg=0")
            return self.was_rejected(1)

        wait_until(write)

    def assert_working(self) -> None:
        self.nbctl("--wait=hv sync")
        assert self.rows("Service_Monitor", "chassis_name") == [{"chassis_name": "hv1"}]
        assert not self.apply(network_nics=[MOVED])["changed"]


@pytest.fixture(name="site")
def _site(northbound: Server, short_path: Path, schema_root: Path) -> Iterator[PoolSite]:
    with ExitStack() as stack:
        site = PoolSite(northbound, short_path, schema_root, stack)
        site.enable_rbac()
        site.apply(uplinks=[WAN], networks=[network("a1", **uplinked(nat=True))], network_nics=[MEMBER], network_load_balancers=[POOL])
        yield site


@pytest.fixture(name="affected")
def _affected(site: PoolSite) -> PoolSite:
    if "chassis_name" not in site.southbound.session().schema["Service_Monitor"].columns:
        assert not site.apply(network_nics=[MEMBER])["changed"] and not site.findings()
        pytest.skip("this release lets any chassis write a health status")
    return site


@pytest.mark.each_release
def test_repeating_a_task_repairs_a_blocked_chassis(affected: PoolSite) -> None:
    affected.start_member()
    affected.block()
    assert affected.findings() == [("warning", "hv1", True)]
    affected.provoke_rejection()
    affected.nbctl("--wait=sb sync")
    wait_until(lambda: affected.findings() == [("error", "hv1", True)])

    unreachable = affected.apply(network_nics=[MOVED], sb_connection=[f"unix:{affected.folder}/none"], timeout=1, wait="none")
    assert not unreachable["changed"]
    assert affected.apply(check=True, network_nics=[MOVED])["repaired_health_checks"] == [PORT]
    assert affected.findings() == [("error", "hv1", True)]

    result = affected.apply(network_nics=[MOVED], wait="hv")
    assert result["changed"] and result["repaired_health_checks"] == [PORT]
    affected.assert_working()
    wait_until(lambda: not affected.findings())


@pytest.mark.once
def test_a_task_on_a_central_host_needs_no_southbound_option(affected: PoolSite) -> None:
    affected.start_member()
    affected.block()
    for name, server in (("ovnnb_db.sock", affected.northbound), ("ovnsb_db.sock", affected.southbound)):
        (affected.folder / "hv0" / name).symlink_to(server.endpoint.removeprefix("unix:"))
    result = affected.apply(network_nics=[MOVED], nb_connection=[f"unix:{affected.folder}/hv0/ovnnb_db.sock"], sb_connection=None)
    assert result["repaired_health_checks"] == [PORT]
    affected.assert_working()


@pytest.mark.once
def test_a_live_migration_is_repaired_once_the_destination_takes_over(affected: PoolSite) -> None:
    affected.start_member()
    affected.apply(network_nics=[{**MEMBER, "migrate_to": "hv1"}], wait="hv")
    wait_until(lambda: affected.rows("Port_Binding", "additional_chassis")[0]["additional_chassis"])
    with ThreadPoolExecutor() as threads:
        checks = []

        def complete() -> None:
            """Like the instance_nic role, which does not notice a slow destination, because its interface is already up."""
            affected.apply(network_nics=[MOVED], sb_connection=None)
            checks.append(threads.submit(affected.apply, wait="none"))

        with affected.handover(complete):
            assert checks[0].result()["repaired_health_checks"] == [PORT]
            affected.provoke_rejection()
    affected.assert_working()


@pytest.mark.long
def test_a_move_that_blocks_the_chassis_during_the_wait_succeeds(affected: PoolSite) -> None:
    affected.start_member()
    with ThreadPoolExecutor() as threads:
        moves = []
        with affected.handover(lambda: moves.append(threads.submit(affected.apply, network_nics=[MOVED], wait="hv", wait_timeout=15))):
            affected.provoke_rejection()
        assert moves[0].result()["repaired_health_checks"] == [PORT]
    affected.assert_working()


@pytest.mark.once
def test_the_rejections_at_a_first_start_need_no_repair(affected: PoolSite) -> None:
    with paused(affected.northd.process):
        affected.chassis[0].plug({"member": PORT})
        wait_until(lambda: affected.was_rejected(0))
        assert affected.rows("Service_Monitor", "chassis_name") == [{"chassis_name": ""}]
        assert not affected.apply(wait="none")["changed"]
    affected.nbctl("--wait=hv sync")
    wait_until(lambda: not affected.findings())


@pytest.mark.each_release
def test_a_probe_that_ends_before_the_port_is_up_is_repaired(affected: PoolSite) -> None:
    if ovn_version() >= (26, 3):
        pytest.skip("since OVN 26.03, probes start when the port is up")
    host = affected.chassis[0]
    host.vsctl("add-port br-int member", "set Interface member type=dummy")
    affected.nbctl("--wait=hv sync")
    vswitchd = int((host.folder / "vswitchd.pid").read_text())
    os.kill(vswitchd, signal.SIGSTOP)
    try:
        host.vsctl(f"--no-wait set Interface member external_ids:iface-id={PORT}")
        wait_until(lambda: affected.was_rejected(0))
    finally:
        os.kill(vswitchd, signal.SIGCONT)
    host.wait_installed(["member"])
    wait_until(lambda: affected.findings() == [("error", "hv0", True)])
    assert affected.rows("Port_Binding", "up") == [{"up": False}]

    assert affected.apply(wait="none")["repaired_health_checks"] == [PORT]
    affected.nbctl(f"wait-until Logical_Switch_Port {PORT} up=true")
    assert affected.rows("Service_Monitor", "chassis_name", "status") == [{"chassis_name": "hv0", "status": "offline"}]
    assert not affected.apply(network_nics=[MEMBER], wait="hv")["changed"]
    wait_until(lambda: not affected.findings())


@pytest.mark.long
def test_a_site_without_rbac_needs_no_repair(affected: PoolSite) -> None:
    affected.start_member()
    with affected.southbound.session() as session:
        session.commit([op.update("Connection", [], {"role": ""})])
    affected.nbctl("--wait=hv sync")
    affected.block()
    assert not affected.apply(network_nics=[MOVED])["changed"] and not affected.findings()


@pytest.mark.long
def test_a_northd_that_is_older_than_the_schema_needs_no_repair(affected: PoolSite) -> None:
    """Write the rows as ovn-northd 23.03 leaves them in a converted database."""
    affected.start_member()
    affected.nbctl(f"wait-until Logical_Switch_Port {PORT} up=true")
    with paused(affected.northd.process), affected.southbound.session() as session:
        permission = op.update("RBAC_Permission", [["table", "==", "Service_Monitor"]], {"authorization": ""})
        session.commit([permission, op.update("Service_Monitor", [], {"chassis_name": ""})])
        assert not affected.apply(wait="none")["changed"]
        assert not any(names_member for _severity, _host, names_member in affected.findings())


@pytest.mark.long
def test_the_local_southbound_server_may_be_a_follower(affected: PoolSite) -> None:
    affected.start_member()
    affected.block()
    folder = affected.folder / "raft"
    folder.mkdir()
    (folder / "ovnnb_db.sock").symlink_to(affected.northbound.socket)
    for arguments in (
        ["create-cluster", folder / "0.db", affected.southbound.file, f"unix:{folder}/r0"],
        ["join-cluster", folder / "1.db", "OVN_Southbound", f"unix:{folder}/r1", f"unix:{folder}/r0"],
    ):
        subprocess.run(["ovsdb-tool", *arguments], check=True)
    with ExitStack() as stack:
        for number, name in enumerate(("leader.sock", "ovnsb_db.sock")):
            command = ["ovsdb-server", f"--remote=punix:{folder}/{name}", f"--unixctl={folder}/{number}.ctl", f"{folder}/{number}.db"]
            stack.callback(stack.enter_context(subprocess.Popen(command)).kill)
        options = {"nb_connection": [f"unix:{folder}/ovnnb_db.sock"], "sb_connection": None}
        wait_until(lambda: affected.apply(check=True, network_nics=[MOVED], **options).get("repaired_health_checks") == [PORT])
