# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run the modules of a release and archive the data that they write, for the tests in tests/unit/compat.

Run this as root, once for each release:

    PYTHONPATH=.cache/collections .venv/bin/python -m tests.tools.record_release COMMIT

The oldest supported OVN is used, so that every other version can convert the databases. The private keys in an archive protect nothing.
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
import tarfile
import time
from contextlib import ExitStack
from pathlib import Path
from tempfile import TemporaryDirectory, mkdtemp

import yaml
from packaging.version import Version
from pyroute2 import netns

from ..support.chassis import Vswitchd
from ..support.effects.inputs import version_of
from ..support.northd import Northd
from ..support.servers import Server
from ..unit.compat.conftest import WITHOUT_DATABASE, recorded_namespaces
from ..unit.features.interconnect.conftest import Site, eventually

ROOT = Path(__file__).resolve().parents[2]
OVN = ROOT / ".cache/ovn/bookworm"
TESTS = ROOT / "tests/unit/compat"
CENTURY = 36500
# Runs a module, with systemd units and configuration files redirected to a directory.
RUNNER = """
import importlib, pathlib, sys
prefix, root, name = "ansible_collections.overlay.ovn.plugins.", pathlib.Path(sys.argv.pop()), sys.argv.pop()
module = importlib.import_module(f"{prefix}modules.{name}")
for file, constant, value in (("host.links.boot", "UNITS", str(root / "units")), ("host.links.config_files", "ETC", root / "etc"),
                              ("containers.records", "RECORDS", root / "etc/containers"),
                              ("host.containers.records", "RECORDS", root / "etc/containers"),
                              ("features.containers.records", "RECORDS", root / "etc/containers"), ("system.units", "SYSTEMCTL", "true")):
    if loaded := sys.modules.get(f"{prefix}module_utils.{file}"):
        setattr(loaded, constant, value)
module.main()
"""
DOCKER_NETWORK = """
import pathlib, sys
try:
    from ansible_collections.overlay.ovn.plugins.module_utils.features.containers import docker_driver
except ImportError:  # release 0.2.0
    from ansible_collections.overlay.ovn.plugins.module_utils.containers import docker_driver
root = pathlib.Path(sys.argv[1])
docker_driver.NETWORKS = root / "networks"
assert docker_driver.Driver(root).answer("CreateNetwork", {"NetworkID": "a", "Options": {"com.docker.network.generic": {"network": "secure"}}}) == {}
"""
# Leaves the temporary rows of a gateway change, as an interrupted run does.
INTERRUPTED_HANDOVER = """
import sys
from ansible_collections.overlay.ovn.plugins.module_utils.connect import Connection
from ansible_collections.overlay.ovn.plugins.module_utils.model.marks import BFD_OWNER, NAT_STATE_OWNER
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.gateway.temporary_rows import Pair, create_pairs
connection = Connection(nb=(sys.argv[1],))
create_pairs(connection, BFD_OWNER, [Pair("host1", "host2")], "chassis host2")
create_pairs(connection, NAT_STATE_OWNER, [Pair("host2", "host1", "overlay-red-ls-int")])
"""
# Prints the lines that the site playbook records on a host for the optional features of two inventories.
OPTIONAL_ROLES = """
from ansible_collections.overlay.ovn.plugins.plugin_utils.optional_roles import OPTIONAL_ROLES, role_runs
for origin, roles in (("inventory", OPTIONAL_ROLES), ("team b", ["metrics"])):
    for run in role_runs(dict.fromkeys(roles, ["host1"]), {"host1": {"optional_roles": []}}, [], False, origin):
        print(run["line"])
"""
FEATURES = """
try:
    from ansible_collections.overlay.ovn.plugins.plugin_utils.contract import record, registry
except ImportError:  # release 0.2.0
    from ansible_collections.overlay.ovn.plugins.plugin_utils.features import record, registry
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.site import Site, Variables
for origin, names in (("inventory", registry.FEATURES), ("team b", ["metrics"])):
    for name in names:
        print(record.line_for(registry.feature(Site(Variables({"ovn_origin": origin})), name)))
"""


def make_relocatable(directory: Path, placeholder: str) -> None:
    """Replace the directory's path in its files, and make the links of enabled units relative."""
    for path in directory.rglob("*"):
        if path.is_symlink():
            path.unlink()
            path.symlink_to(f"../{path.name}")
        elif path.is_file():
            path.write_text(path.read_text().replace(str(directory), placeholder))


class Recorder:
    """Runs the modules of one commit. Files go to C(output), inputs and module results to C(facts)."""

    def __init__(self, commit: str, work: Path):
        self.work, self.output, self.source = work, work / "output", work / "ansible_collections/overlay/ovn"
        # Network namespaces are named after the container NICs, and the tests of several releases run concurrently.
        self.facts = yaml.safe_load((TESTS / "site.yml").read_text().replace("recorded-", f"recorded-{commit}-"))
        self.source.mkdir(parents=True)
        (self.output / "units").mkdir(parents=True)
        subprocess.run(["tar", "-xC", self.source], input=subprocess.check_output(["git", "-C", ROOT, "archive", commit]), check=True)
        self.format_4 = self.facts["format_4"] if (self.source / "roles/containers").exists() else {}
        self._add_resources(self.format_4.get("document", {}))
        if (self.source / "plugins/modules/udp_flush.py").exists():
            self._add_format_5(self.facts["format_5"])
        self.has_format_6 = (self.source / "roles/host_firewall").exists()
        if self.has_format_6:
            self._add_resources(self.facts["format_6"]["document"])
            self.format_4["host_tasks"] += self.facts["format_6"]["host_tasks"]
        if (self.source / "plugins/module_utils/network/network/provider.py").exists():
            self._add_resources(self.facts["format_7"]["document"])
        if (self.source / "plugins/module_utils/network/nic/unfiltered.py").exists():
            self._add_resources(self.facts["format_8"]["document"])
        self.has_format_9 = (self.source / "plugins/modules/network_backend.py").exists()
        if self.has_format_9:
            self._add_resources(self.facts["format_9"]["document"])
        self.has_format_11 = Version(version_of(self.source)).major >= 2
        if self.has_format_11:
            self._add_format_11(self.facts["format_11"])
        self.has_format_12 = Version(version_of(self.source)).major >= 3
        if self.has_format_12:
            self._add_format_12(self.facts["format_12"])
        # Since 3.0.0, a task must name the origin of the resources that it changes.
        self.origin = {"origin": "inventory"} if self.has_format_12 else {}

    def _add_resources(self, document: dict) -> None:
        for kind, resources in document.items():
            self.facts["document"][kind] += resources

    def _add_format_5(self, added: dict) -> None:
        nics = [
            {**added["pool_nic"], "instance": f"apps-10-10-0-{number}", "ipv4_address": f"10.10.0.{number}"} for number in range(65, 115)
        ]
        self._add_resources({**added["document"], "network_nics": nics})
        dict(self.format_4["host_tasks"])["uplink"].update(added["uplink_options"])
        self.format_4["host_tasks"] += added["host_tasks"]

    def _add_format_11(self, added: dict) -> None:
        self._add_resources(added["document"])
        next(each for each in self.facts["document"]["uplinks"] if each["name"] == "br1").update(added["bridge_options"])
        self.facts["changes"] += added["changes"]
        dict(self.format_4["host_tasks"])["uplink"].update(added["uplink_options"])
        self.format_4["host_tasks"] += added["host_tasks"]

    def _add_format_12(self, added: dict) -> None:
        self._add_resources(added["document"])
        self.facts["changes"][:0] = added["changes"]
        self.format_4["host_tasks"] += added["host_tasks"]

    def run(self, module: str, root: Path | None = None, /, **arguments: object) -> dict:
        done = subprocess.run(
            [sys.executable, "-c", RUNNER, module, root or self.output],
            capture_output=True,
            text=True,
            check=False,
            input=json.dumps({"ANSIBLE_MODULE_ARGS": {**arguments, "_ansible_diff": True}}, default=str),
            env={**os.environ, "PYTHONPATH": str(self.work)},
        )
        if done.returncode:
            sys.exit(f"{module} failed: {done.stdout[:2000]}{done.stderr}")
        return {key: value for key, value in json.loads(done.stdout).items() if key != "invocation"}

    def save(self, server: Server, name: str) -> None:
        (self.output / name).write_bytes(subprocess.check_output(["ovsdb-client", "backup", server.endpoint, server.database]))

    def databases(self, stack: ExitStack) -> None:
        """Record the northbound database and, if the release has them, a backup and an undo history."""
        server = Server(self.work, OVN, "OVN_Northbound")
        stack.callback(server.stop)
        northd = Northd(server, self.work, OVN)
        stack.callback(northd.stop)
        os.environ.update(OVN_NB_DB=server.endpoint, OVN_SB_DB=northd.southbound.endpoint)
        for short, each in (("nb", server), ("sb", northd.southbound)):
            for suffix in (".db", ".ctl", ".sock"):
                (self.work / f"ovn{short}_db{suffix}").symlink_to(each.file.with_suffix(suffix))
        has_origins = any((self.source / "plugins/plugin_utils").rglob("prune.py"))
        if self.has_format_11:
            self._record_timers()
            self._deploy_smaller_subnets()
        self.run("networks", **self.facts["document"], **({"origin": "inventory"} if has_origins else {}))
        self.run("topology", topology=self.facts["topology"], owner="topology", wait="sb")
        if self.has_format_9:
            self.run("network_backend", **self.facts["format_9"]["drain"])
        self.facts["before_evacuation"] = self.run("networks_info")["networks"]
        # A cold standby takes over only while it is registered.
        subprocess.run(["ovn-sbctl", "chassis-add", "host1", "geneve", "198.18.0.11"], check=True)
        self.run("chassis_membership", name="host2", state="evacuated", force=True)
        subprocess.run(["ovn-sbctl", "chassis-del", "host1"], check=True)
        self.facts["networks_info"] = self.run("networks_info")
        self.facts["topology_info"] = self.run("topology_info", owner="topology")
        self.save(server, "northbound.db")
        if not (self.source / "playbooks/undo.yml").exists():
            self.run("networks", **self.facts["questionable"])
            self.save(server, "questionable.db")
            return
        self.run("database_backup", database_folder=self.work, run_folder=self.work, folder=self.output, name="backup")
        for module, change in self.facts["changes"]:
            actor = {"owner": "topology"} if module == "topology" else {"owner": "ansible", **self.origin}
            self.run(module, **change, **actor, backup=True, backup_dir=self.output / "undo")
        self.save(server, "changed.db")
        if self.has_format_6:
            (services := self.output / "services").mkdir()
            subprocess.run(
                [sys.executable, ROOT / "tests/tools/record_services.py", services],
                env={**os.environ, "PYTHONPATH": str(self.work)},
                check=True,
            )
            make_relocatable(services, "@ROOT@")
            self.save(server, "demoted.db")
        if (self.source / "plugins/module_utils/tasks/gateway/temporary_rows.py").exists():
            self._record_format_10(server)
        if self.has_format_12:
            self.run("networks", **self.facts["format_12"]["environment"])
            self.save(server, "environment.db")

    def _deploy_smaller_subnets(self) -> None:
        document, added = self.facts["document"], self.facts["format_11"]
        networks = [{**each, **added["earlier_subnets"]} if each["name"] == "grown" else each for each in document["networks"]]
        site = self.facts["format_12"]["site"] if self.has_format_12 else {}
        self.run("networks", **{**document, "networks": networks}, origin="inventory", underlay=added["underlay"], **site)

    def _record_format_10(self, server: Server) -> None:
        """These NICs have a file of their own, because their rows depend on the release of OVN."""
        facts = self.facts["format_10"]
        self.run("networks", **{**facts["document"], "network_nics": [facts["earlier_nic"]]})
        self.run("networks", **facts["document"])
        facts["networks_info"] = self.run("networks_info")
        self.save(server, "exclusive.db")
        environment = {**os.environ, "PYTHONPATH": str(self.work)}
        subprocess.run([sys.executable, "-c", INTERRUPTED_HANDOVER, server.endpoint], env=environment, check=True)
        self.save(server, "interrupted.db")

    def _record_timers(self) -> None:
        """Record the default services, and a backup of each series. Empty databases keep the archive small."""
        command = [sys.executable, ROOT / "tests/tools/record_timers.py", self.output, self.work]
        subprocess.run(command, env={**os.environ, "PYTHONPATH": str(self.work)}, check=True)
        make_relocatable(self.output / "timers", "@ROOT@")
        self.run("database_backup", database_folder=self.work, run_folder=self.work, folder=self.output / "backups")

    def _start_host(self, stack: ExitStack, setup: list[str]) -> Server:
        """Enter a new network namespace, and start Open vSwitch in it."""
        name, work = f"record-{os.getpid()}-host", Path(mkdtemp(dir=self.work))
        netns.create(name)
        stack.callback(netns.remove, name)
        netns.pushns(name)
        stack.callback(netns.popns)
        server = Server(work, OVN, "Open_vSwitch")
        stack.callback(server.stop)
        server.session().commit([{"op": "insert", "table": "Open_vSwitch", "row": {}}])
        stack.callback(Vswitchd(work, OVN, server).stop)
        subprocess.run(["sh", "-ec", "\n".join(setup)], check=True)
        return server

    def host(self, stack: ExitStack) -> None:
        """Record a host's database and units, and the commands with which the release configured its interfaces."""
        guest = f"record-{os.getpid()}-guest"
        netns.create(guest)
        stack.callback(netns.remove, guest)
        server = self._start_host(stack, self.facts["host_setup"])
        tasks = json.loads(json.dumps(self.facts["host_tasks"]).replace("@NETNS@", guest))
        commands = [line for module, options in tasks for line in self.run(module, **options, ovs_connection=[server.endpoint])["commands"]]
        self.facts["host_commands"] = [line.replace(guest, "@NETNS@") for line in commands if line.startswith(("ip ", "sysctl "))]
        self.save(server, "host.db")
        make_relocatable(self.output / "units", "@UNITS@")

    def container_host(self, stack: ExitStack) -> None:
        """Record the files and the database of a host with a managed bridge, published ports and container NICs."""
        if not self.format_4:
            return
        root = self.output / "container-host"
        (root / "units").mkdir(parents=True)
        server = self._start_host(stack, self.format_4["host_setup"])
        for module, options in self.format_4["host_tasks"]:
            self.run(module, root, **options, **({} if module in WITHOUT_DATABASE else {"ovs_connection": [server.endpoint]}))
        if self.has_format_12:
            self._record_waiting_namespace(root, server)
        for name in recorded_namespaces(root):
            stack.callback(netns.remove, name)
        subprocess.run([sys.executable, "-c", DOCKER_NETWORK, root], env={**os.environ, "PYTHONPATH": str(self.work)}, check=True)
        self.save(server, "container-host.db")
        make_relocatable(root, "@ROOT@")

    def _record_waiting_namespace(self, root: Path, server: Server) -> None:
        nic, connection = self.facts["format_12"]["detached_nic"], [server.endpoint]
        self.run("nic", root, **nic, ovs_connection=connection)
        command = ["ip", "netns", "exec", nic["netns"], "sh", "-c", "echo; exec cat"]
        with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
            process.stdout.readline()
            absent = {"iface_id": nic["iface_id"], "state": "absent"}
            self.run("nics", root, nics=[absent], owner=nic["owner"], keep_netns=[nic["netns"]], ovs_connection=connection)

    def interconnection(self, stack: ExitStack) -> None:
        """Record the northbound databases of two peered sites, and the databases that they share."""
        if not (self.source / "roles/interconnect").exists():
            return
        shared = {"ic_nb": Server(self.work, OVN, "OVN_IC_Northbound"), "ic_sb": Server(self.work, OVN, "OVN_IC_Southbound")}
        for server in shared.values():
            stack.callback(server.stop)
        sites = [Site(number, self.work, OVN, list(shared.values()), stack) for number in (1, 2)]
        for site in sites:
            site.add_gateway(1)
            self.run("networks", **site.resources(), nb_connection=[site.nb.endpoint])
        for site in (*sites, sites[0]):
            self.run("interconnect", site=site.name, peers=[site.entry], origin="inventory", **site.connections())
        eventually(lambda: all(site.learned() for site in sites))
        for name, server in {**shared, **{site.name: site.nb for site in sites}}.items():
            self.save(server, f"{name}.db")
        for site in sites if self.has_format_11 else ():
            site.add_gateway(2)
            site.add_gateway(3)
            options = self.facts["format_11"]["peering_options"][site.name]
            self.run("interconnect", site=site.name, peers=[site.entry], origin="inventory", **options, **site.connections())
            self.save(site.nb, f"{site.name}-reserves.db")

    def host_records(self) -> None:
        """Record the progress of an unfinished upgrade and the list of optional features."""
        if (self.source / "roles/upgrade").exists():
            self.run("upgrade_step", step="start", progress_file=self.output / "upgrade.json", **self.facts["upgrade"])
            script = FEATURES if (self.source / "plugins/plugin_utils/features").exists() else OPTIONAL_ROLES
            lines = subprocess.check_output([sys.executable, "-c", script], env={**os.environ, "PYTHONPATH": str(self.work)})
            (self.output / "optional-roles").write_bytes(lines)
        if self.has_format_11:
            run = {"progress_file": self.output / "upgrade.json", "run_id": self.facts["format_11"]["run_id"]}
            self.run("upgrade_step", step="claim", **run)
            self.run("upgrade_step", step="begin_maintenance", user_tasks=True, **run)

    def pki(self) -> None:
        """Record both CAs and a certificate of each."""
        for name in ("central", "chassis") if (self.source / "roles/pki").exists() else ():
            authority = {"name": name, "folder": self.output / "pki/authorities", "valid_days": CENTURY, "certificate_days": CENTURY}
            host = {
                "folder": self.output / "pki" / name,
                "common_name": "host1",
                "names": ["198.18.0.11"],
                "authority": self.run("pki_authority", **authority)["certificate"],
            }
            signed = self.run("pki_authority", **authority, requests=[self.run("pki_certificate", **host)["request"]])["signed"]
            self.run("pki_certificate", **host, certificate=signed["host1"])


def main(commit: str) -> None:
    os.environ["PATH"] = f"{OVN / 'bin'}:{os.environ['PATH']}"
    with TemporaryDirectory() as work:
        recorder = Recorder(commit, Path(work))
        for record in (recorder.databases, recorder.interconnection, recorder.host, recorder.container_host):
            with ExitStack() as stack:
                record(stack)
        recorder.host_records()
        recorder.pki()
        (recorder.output / "facts.json").write_text(json.dumps({**recorder.facts, "time": time.time()}, indent=1))
        with tarfile.open(TESTS / "data" / f"{commit}.tar.gz", "w:gz") as archive:
            archive.add(recorder.output, ".")


if __name__ == "__main__":
    main(*sys.argv[1:])
