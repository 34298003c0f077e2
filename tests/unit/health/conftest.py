# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A running deployment, and the status report for it."""

from __future__ import annotations

import importlib
import time
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.report import build_report
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.site import Site

from ...support.deployment import Deployment
from ...support.servers import Server
from ..cluster.conftest import params

UPLINK = {"name": "UPLINK", "ipv4_gateway": "198.18.1.1/24", "ipv4_ovn_ranges": ["198.18.1.100-198.18.1.101"]}
EMPTY: dict[str, Any] = {**dict.fromkeys(("chassis", "evacuated", "networks", "nics", "findings", "drift", "health"), []), "document": {}}


def run(module: str, **options: Any) -> dict[str, Any]:
    """Run a module in this process."""
    task = importlib.import_module(f"ansible_collections.overlay.ovn.plugins.modules.{module}").TASK
    return task.work(params(task.argument_spec, options), False)


def inspect(folder: Path, *gather: str, **options: Any) -> dict[str, Any]:
    """Run health_info for the host whose files are all in one directory."""
    folders = {f"{name}_folder": folder for name in ("run", "ovs_run", "log", "database", "backup")}
    options["upgrade_progress_file"] = folder / "upgrade.json"
    return run("health_info", gather=list(gather), ovs_connection=[f"unix:{folder}/db.sock"], wait_timeout=0, **folders, **options)


def site_status(info: dict[str, Any], observed: dict[str, Any], central: list[str], chassis: list[str], **options: Any) -> dict[str, Any]:
    """Return the report for the results of each host. The first central host also has the results for the whole site."""
    shared = observed[central[0]] if central else {}
    return build_report(Site(info, observed, dict.fromkeys(central, ""), {name: name for name in chassis}, shared), **options)


def health(site: Deployment) -> dict[str, Any]:
    """Run the modules of the status playbook and return the JSON report."""
    databases = {"nb_connection": [site.northbound.endpoint], "sb_connection": [site.southbound.endpoint]}
    observed = {each.name: {"health": inspect(each.folder, "controller", "vswitchd", "switch", "forwarding")} for each in site.chassis}
    for results in observed.values():  # the dummy underlay cannot be pinged, and the kernel does not know its addresses
        results["health"].pop("paths", None)
        results["health"].get("switch", {})["foreign_addresses"] = []
    observed["central"] = {
        "health": inspect(site.folder, "northd"),
        "sync": run("sync_info", wait_timeout=0, **databases),
        "members": run("cluster_info", database_folder=site.folder, run_folder=site.folder),
    }
    return site_status(run("networks_info", **databases), observed, ["central"], ["hv0", "hv1"])["health"]


def summary(report: dict[str, Any]) -> list[str]:
    """Return the severity, ID and host of each finding that is not the consequence of another."""
    assert all(each["message"] and each["remedy"] for each in report["findings"])
    return [f"{each['severity']} {each['id']} {each['host']}".strip() for each in report["findings"] if not each["caused_by"]]


def expect(site: Deployment, *findings: str) -> None:
    """Wait until the report has exactly these findings, in this order."""
    deadline = time.monotonic() + 40
    while summary(report := health(site)) != list(findings):
        assert time.monotonic() < deadline, report["findings"]
        time.sleep(0.5)
    assert (report["status"] == "ok") == (not findings)


@pytest.fixture(name="site")
def _site(northbound: Server, short_path: Path, schema_root: Path) -> Iterator[Deployment]:
    with ExitStack() as stack:
        site = Deployment(northbound, short_path, schema_root, stack)
        expect(site)
        yield site
