# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run the playbooks of any release on real databases and simulated hosts."""

from __future__ import annotations

import json
import re
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.model.marks import FORMAT
from ansible_collections.overlay.ovn.plugins.module_utils.model.stored_format import ACCEPT_FORMAT
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op

from .. import upgrade_states
from ..cloud import Cloud
from ..servers import schema_roots
from . import inputs
from .observations import Observations, describe_calls, describe_rows, read_rows

HERE = Path(__file__).parent
DATABASES = ("OVN_Northbound", "OVN_Southbound")
# Temporary paths, timestamps and run IDs.
VOLATILE = re.compile(r"ansible-(tmp|local)-[^\"]*|\d{8}T\d{6}[.\d]*Z|\d+@[\w.-]+-[0-9a-f]{8}\b")


@dataclass(frozen=True)
class Deployment:
    """An inventory, and the database and undo files that a release wrote for it, by relative path."""

    inventory: dict[str, Any]
    files: dict[str, str] = field(default_factory=dict)


@dataclass(frozen=True)
class Outcome:
    """The effects of one case."""

    status: int
    observations: Observations
    output: str = ""


class Site(Cloud):
    """A private copy of a deployment. `tree` is the collection that runs, in a directory ansible_collections/overlay/ovn."""

    def __init__(self, folder: Path, tree: Path, deployment: Deployment, case: inputs.Case) -> None:
        for name, content in deployment.files.items():
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            (folder / name).write_text(content, encoding="latin-1")
        sources = {name: folder / name for name in DATABASES if name in deployment.files}
        super().__init__(folder, schema_roots()[0], hosts=0, instances=0, networks=0, sources=sources)
        self.tree, self.deployment, self.case = tree, deployment, case

    def inventory(self) -> dict[str, Any]:
        group = self.deployment.inventory["all"]
        plumbing = {name: value for name, value in self.variables.items() if name.endswith(("_connection", "_interpreter", "_dir"))}
        accepted = {"ovn_accept_format": FORMAT[1]} if self.case.accepts_format else {}
        variables = {**plumbing, "scale_tls": True, **accepted, **group["vars"], **self.case.variables}
        return {"all": {**group, "vars": variables}}

    def environment(self) -> dict[str, str]:
        inherited = super().environment()
        return {
            **inherited,
            "ANSIBLE_CALLBACK_PLUGINS": f"{inherited['ANSIBLE_CALLBACK_PLUGINS']}:{HERE / 'callbacks'}",
            "ANSIBLE_CALLBACKS_ENABLED": "scale,effects",
            "ANSIBLE_COLLECTIONS_PATH": str(self.tree.parents[2]),
            "ANSIBLE_COLLECTIONS_SCAN_SYS_PATH": "false",
            "ANSIBLE_CONFIG": str(self.folder / ".ansible.cfg"),
            "ANSIBLE_REMOTE_TMP": str(self.folder / "remote"),
            "ANSIBLE_STRATEGY_PLUGINS": str(HERE / "strategies"),
            ACCEPT_FORMAT: FORMAT[1] if self.case.accepts_format else "",
            "EFFECTS_LOG": str(self.folder / "calls"),
            **self.case.environment,
        }

    def register_chassis(self) -> None:
        for host, own in self.deployment.inventory["all"]["children"]["ovn_chassis"]["hosts"].items():
            command = ["chassis-add", own.get("ovn_system_id", host), "geneve", own.get("ovn_encap_ip", own["ansible_host"])]
            subprocess.run(["ovn-sbctl", f"--db={self.northd.southbound.endpoint}", *command], check=True)

    def bind_ports(self) -> None:
        """Report all ports as up on the first chassis, as its ovn-controller would."""
        with self.northd.southbound.session() as session:
            ((chassis,),) = session.read([op.select("Chassis", [["name", "==", "h0"]], ["_uuid"])])
            session.commit([op.update("Port_Binding", [], {"chassis": ["uuid", chassis["_uuid"]], "up": True})])

    def run(self) -> Outcome:
        """Run the case, and observe its effects."""
        groups = self.deployment.inventory["all"]["children"]
        hosts = [host for group in groups.values() for host in group["hosts"]]
        answers = {module: dict.fromkeys(hosts, answer) for module, answer in inputs.load("answers").items()}
        states = upgrade_states.site(
            "25.03.0", "26.03.1", central=list(groups["ovn_central"]["hosts"]), chassis=list(groups["ovn_chassis"]["hosts"])
        )
        answers["overlay.ovn.upgrade_info"] = {host: {"state": state} for host, state in states.items()}
        (self.folder / "answers.json").write_text(json.dumps(answers))
        (self.folder / "calls").touch()
        if self.case.ports_up:
            self.bind_ports()
        deployed = set(read_rows(self.northbound))
        book = self.case.playbook
        run = self.play(str(self.tree / f"playbooks/{book}.yml") if isinstance(book, str) else book, *self.case.arguments)
        # ovn-northd assigns the dynamic addresses.
        subprocess.run(["ovn-nbctl", f"--db={self.northbound.endpoint}", "--wait=sb", "--timeout=120", "sync"], check=True)
        log = (self.folder / "calls").read_text().replace(str(self.folder), "DIRECTORY").replace(str(self.tree), "COLLECTION")
        calls = map(json.loads, VOLATILE.sub("VOLATILE", log).splitlines())
        observations = {**describe_rows(read_rows(self.northbound), deployed), **describe_calls(calls)}
        return Outcome(run.status, observations, run.text)


@contextmanager
def _site(tree: Path, deployment: Deployment, case: inputs.Case) -> Iterator[Site]:
    with TemporaryDirectory(prefix="e") as folder:
        site = Site(Path(folder), tree, deployment, case)
        try:
            yield site
        finally:
            site.stop()


def deploy(tree: Path, inventory: dict[str, Any]) -> Deployment:
    """Apply an inventory to empty databases."""
    with _site(tree, Deployment(inventory), inputs.Case("deploy")) as site:
        site.register_chassis()
        outcome = site.run()
        if outcome.status:
            raise RuntimeError(f"{tree} cannot deploy the inventory:\n{outcome.output[-5000:]}")
        files = {str(file.relative_to(site.folder)): file.read_bytes() for file in site.folder.glob("undo/**/*") if file.is_file()}
        for server in (site.northbound, site.northd.southbound):
            files[server.database] = subprocess.check_output(["ovsdb-client", "backup", server.endpoint, server.database])
        return Deployment(inventory, {name: content.decode("latin-1") for name, content in files.items()})


def run_case(tree: Path, deployment: Deployment, case: inputs.Case) -> Outcome:
    """Run a case on a new copy of a deployment."""
    inventory = inputs.ported(deployment.inventory, case.inventory, inputs.version_of(tree))
    with _site(tree, Deployment(inventory, deployment.files), case) as site:
        return site.run()
