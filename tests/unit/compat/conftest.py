# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Fixtures that open the data of earlier releases, as archived by tests/tools/record_release.py."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
from dataclasses import dataclass
from pathlib import Path
from unittest.mock import patch

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils import northd
from ansible_collections.overlay.ovn.plugins.module_utils.model.marks import FORMAT
from ansible_collections.overlay.ovn.plugins.module_utils.model.stored_format import ACCEPT_FORMAT

from ...support.servers import SCHEMAS, Server
from ...support.tasks import as_module
from ..document.conftest import Site
from ..host.conftest import host, namespaces, southbound  # noqa: F401, pylint: disable=unused-import

DATA = Path(__file__).parent / "data"
FIRST = "7779d40"
# The first release had no undo history, backups or PKI.
LATER = [
    "1ff2070",
    "f515c0d5",
    "0c3bb8c4",
    "7b11b832",
    "32d0acce",
    "cdf9e4ae",
    "2da092e8",
    "065b26e8",
    "7f482180",
    "a2e56dea",
    "4c74f877",
]
# The releases that have origins, interconnection, upgrades and optional features.
WITH_FEATURES = LATER[1:]
# The releases that have port security, migrations, published ports and container drivers.
WITH_CONTAINERS = LATER[2:]
# The releases that have shared external switches and container pools.
WITH_POOLS = LATER[3:]
# The releases that have witnesses, cold standbys, uplink failover, the underlay firewall and records of other host features.
WITH_RESERVES = LATER[4:]
# The releases that have the gateway handover, and promiscuous or migrating NICs on provider networks.
WITH_HANDOVER = LATER[9:]
# The releases that have DNS names, isolated managed bridges, claims of upgrade runs and default services.
WITH_NAMES = LATER[10:]
# The releases that have environments, default port security, and the site's gateways and addresses.
WITH_ENVIRONMENTS = LATER[11:]
# The releases whose networks need the format update.
OLDER_FORMAT = [FIRST, *LATER[:11]]
# The recorded host modules that have no option ovs_connection.
WITHOUT_DATABASE = ("published_ports", "_underlay_firewall")


@dataclass
class Release:
    """An unpacked archive. C(facts) holds the release's input (site.yml) and what its modules returned."""

    name: str
    folder: Path
    facts: dict
    schemas: Path

    def load(self, server: Server, name: str) -> None:
        """Restart C(server) with a recorded database, converted to the schema under test."""
        server.stop()
        server.file.unlink()
        shutil.move(self.converted(name, server.database), server.file)
        server.start()

    def open_site(self, server: Server, name: str) -> Site:
        """Load a northbound database, and return it for tasks with the origin of the recorded resources."""
        self.load(server, name)
        site = Site(server, "inventory" if self.name in WITH_FEATURES else None)
        if self.name in WITH_ENVIRONMENTS:
            # Their QoS rows depend on the release of OVN. Adapt them as the upgrade playbook does, but without a format update.
            with patch.dict(os.environ, {ACCEPT_FORMAT: "later"}):
                site.apply({}, refresh=True)
        return site

    def converted(self, name: str, database: str) -> Path:
        """Return a copy of a recorded database that has the schema under test."""
        copy = self.folder / f"converted-{name}"
        subprocess.run(["ovsdb-tool", "convert", self.folder / name, self.schemas / SCHEMAS[database], copy], check=True)
        return copy


def without_dhcpv6_default(document: dict) -> dict:
    """Return an export without ipv6_dhcp: true, which releases before 3.0.0 stored as the default, also in their rollback data."""
    networks = [{key: value for key, value in each.items() if (key, value) != ("ipv6_dhcp", True)} for each in document["networks"]]
    return {**document, "networks": networks}


def recorded_namespaces(root: Path) -> set[str]:
    """Return the network namespaces that the NIC records of a recorded host name."""
    records = [*root.glob("etc/containers/*.json"), *root.glob("etc/overlay-ovn/netns/*.json")]
    return {json.loads(path.read_text())["netns"] for path in records}


@pytest.fixture(autouse=True)
def _no_wait_for_northd(monkeypatch):
    """An ovn-northd has written to the recorded databases, but none runs here."""
    monkeypatch.setattr(northd.Workarounds, "_await_deletions", lambda _self: True)


@pytest.fixture(autouse=True)
def _accept_format(monkeypatch):
    """The tests of the confirmation itself are in tests/unit/document/test_format_update.py."""
    monkeypatch.setenv(ACCEPT_FORMAT, FORMAT[1])


@pytest.fixture(params=[FIRST, *LATER])
def release(request, tmp_path_factory, schema_root) -> Release:
    folder = tmp_path_factory.mktemp("r")
    subprocess.run(["tar", "--no-same-owner", "-xpzf", DATA / f"{request.param}.tar.gz", "-C", folder], check=True)
    return Release(request.param, folder, json.loads((folder / "facts.json").read_text()), schema_root)


@pytest.fixture
def run(capsys, monkeypatch, northbound, southbound):  # noqa: F811
    """Return a function that runs a module against the test's databases, and requires it to succeed."""
    monkeypatch.setenv("OVN_NB_DB", northbound.endpoint)
    monkeypatch.setenv("OVN_SB_DB", southbound.endpoint)

    def run(module: str, /, **arguments) -> dict:
        result = as_module(capsys, module, arguments, diff=False)
        assert not result.get("failed"), result["msg"]
        return result

    return run
