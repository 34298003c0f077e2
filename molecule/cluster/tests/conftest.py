# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The RAFT cluster as its servers report it, and the operations that an operator performs on it."""

from __future__ import annotations

import json
import os
import re
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import pytest
from lab import CHASSIS, Instance, Run, comes_true, host, playbook, rows, underlay
from loss import pinging, tell

SCENARIO = Path(__file__).parents[1]
DATABASES = {"nb": "OVN_Northbound", "sb": "OVN_Southbound"}
C1, C2 = Instance("c1", "host1", "net1", "c1"), Instance("c2", "host2", "net1", "c2")
# The central hosts, and also the hosts that are configured with their addresses.
CENTRAL, CONTROL = ("--tags", "central"), ("--tags", "central,chassis")
FILES = "/var/lib/ovn/ovn?b_db.db"


@dataclass(frozen=True)
class Site:
    """An inventory. Ansible cannot connect to the host C(dead)."""

    centrals: Sequence[str] = CHASSIS
    tls: bool = True
    dead: str = ""
    clients: Sequence[str] = ()

    @contextmanager
    def inventory(self) -> Iterator[tuple[str, ...]]:
        """Yield the options that select this inventory."""
        told = {"ovn_central_group": "cluster", "ovn_tls": self.tls, "unreachable": self.dead and underlay(self.dead)}
        with tempfile.NamedTemporaryFile("w", suffix=".json") as group:
            json.dump({"cluster": {"hosts": dict.fromkeys(self.centrals)}, "ovn_clients": {"hosts": dict.fromkeys(self.clients)}}, group)
            group.flush()
            yield "--inventory", str(SCENARIO / "inventory"), "--inventory", group.name, "-e", json.dumps(told)

    def play(self, name: str, *options: str) -> Run:
        with self.inventory() as inventory:
            return playbook(name, *inventory, *options)

    def succeeds(self, name: str, *options: str) -> Run:
        run = self.play(name, *options)
        assert run.rc in ((0, 4) if self.dead else (0,)) and not re.search(r"failed=[1-9]|NO MORE HOSTS", run.text), run.text[-5000:]
        return run

    def refuses(self, words: str, name: str, *options: str) -> None:
        run = self.play(name, *options)
        assert run.rc != 0 and words in " ".join(run.text.split()) and not any(run.changed.values()), run.text[-5000:]

    def checks_and_runs(self, name: str, *options: str) -> Run:
        """Run a playbook, and assert that check mode reports the same changed hosts as the real run."""
        predicted, done = self.succeeds(name, *options, "--check", "--diff"), self.succeeds(name, *options)
        assert changed(predicted) == changed(done) != set()
        return done

    def converges(self, *options: str) -> Run:
        """Assert that check mode predicts a run of site.yml, and that a second run changes nothing."""
        done, again = self.checks_and_runs("site.yml", *options), self.succeeds("site.yml", *options)
        assert not changed(again), again.results
        assert comes_true(self.is_whole)
        return done

    def leader(self, database: str) -> str:
        return next((name for name in self.centrals if "Role: leader" in status(name, database)), "")

    def is_whole(self) -> bool:
        """Return whether exactly these hosts are the members of one cluster, and one ovn-northd is active."""
        northds = sorted(host(name).run("ovn-appctl -t ovn-northd status").stdout.strip() for name in self.centrals)
        return all(map(self._is_whole, DATABASES)) and northds == ["Status: active", *["Status: standby"] * (len(self.centrals) - 1)]

    def _is_whole(self, database: str) -> bool:
        if len(self.centrals) == 1:
            return host(self.centrals[0]).run(f"ovsdb-tool db-is-standalone /var/lib/ovn/ovn{database}_db.db").rc == 0
        wanted = sorted(f"{'ssl' if self.tls else 'tcp'}:{underlay(name)}" for name in self.centrals)
        said = [status(name, database) for name in self.centrals]
        return (
            all("Status: cluster member" in text and sorted(re.findall(r" at (\S+):\d+\)", text)) == wanted for text in said)
            and len(set(re.findall(r"Cluster ID: .*", "".join(said)))) == 1
            and bool(self.leader(database))
        )

    def reaches_chassis(self) -> bool:
        """Return whether a northbound change reaches every ovn-controller."""
        return host(self.centrals[0]).run("ovn-nbctl --no-leader-only --timeout=60 --wait=hv sync").rc == 0


THREE = Site()


@pytest.fixture(scope="session")
def raft_cluster() -> None:
    """Turn the scenario's single central host into three with TLS."""
    Site(tls=False).succeeds("site.yml", *CONTROL)
    THREE.succeeds("site.yml")
    assert comes_true(THREE.is_whole, 60)


def changed(run: Run) -> set[str]:
    return {name for name, count in run.changed.items() if count}


def status(name: str, database: str) -> str:
    """Return a server's cluster status, which is empty while it is stopped."""
    return host(name).run(f"ovs-appctl -T 2 -t /run/ovn/ovn{database}_db.ctl cluster/status {DATABASES[database]}").stdout


def known(on: str) -> dict[str, list[str]]:
    """Return the UUIDs of the rows that the flows of all hosts depend on."""
    tables = {"ovn-nbctl": ("logical_switch", "logical_switch_port", "logical_router"), "ovn-sbctl": ("chassis", "datapath_binding")}
    return {table: sorted(row["_uuid"] for row in rows(tool, table, "_uuid", on=on)) for tool, some in tables.items() for table in some}


@contextmanager
def unnoticed(what: str, then: Site = THREE, on: str = "host2") -> Iterator[None]:
    """Assert that traffic continues and rows keep their UUIDs inside this context, and that changes reach the chassis afterwards."""
    assert comes_true(lambda: C1.addresses() and C2.addresses() and C1.pings(C2.address("inet")))
    before = known(on)
    with pinging(C1, {"c2": C2.address("inet"), "outside": "198.18.1.1"}, what) as loss:
        yield
        assert comes_true(then.is_whole, 60) and then.reaches_chassis()
    loss.require_below(2)
    assert all(before.values()) and known(then.centrals[-1]) == before


def pytest_terminal_summary(terminalreporter) -> None:
    tell(terminalreporter, f"cluster-{os.environ.get('LAB_SUITE', 'trixie')}")
    for report in terminalreporter.stats.get("passed", ()):
        for name, value in report.user_properties:
            terminalreporter.write_line(f"{name}: {value}")
