# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the hosts of two live sites stored stays usable. The kernel tests "hardened" and "lan" write the archives in data/live."""

from __future__ import annotations

import json
import subprocess
from unittest.mock import Mock

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.firewall import firewalld, firewalld_config
from ansible_collections.overlay.ovn.plugins.module_utils.host.containers import records
from ansible_collections.overlay.ovn.plugins.module_utils.tasks import dns_zones
from ansible_collections.overlay.ovn.plugins.module_utils.upgrade import holds

from ...support.commands import mock_run
from ...support.northd import Northd
from .conftest import DATA, Release

pytestmark = pytest.mark.once
VERSIONS = sorted(each.name for each in (DATA / "live").iterdir())
NETWORKS = {"hardened": {"net1"}, "lan": {"lan", "iot", "office", "nat"}}
# Since 1.1.0, the site "lan" also has networks for promiscuous and migrating NICs, whose rows depend on the release of OVN.
EXCLUSIVE = {"lan-vm1", "trunk", "trunk-fw1", "trunk-fw2"}


def of_sites(*names):
    return pytest.mark.parametrize("name", names)


@pytest.fixture(params=VERSIONS)
def hosts(request, name, tmp_path):
    """Return a directory that contains the files of each host."""
    subprocess.run(["tar", "--no-same-owner", "-xf", DATA / "live" / request.param / f"{name}.tar.xz", "-C", tmp_path], check=True)
    return tmp_path


@pytest.fixture
def document(hosts, name, northbound, schema_root, run):
    """Load the site's northbound database, and return its configuration."""
    folder, file = hosts / "host1/run/observed", "ovnnb_db.db"
    if subprocess.run(["ovsdb-tool", "db-is-clustered", folder / file], check=False).returncode == 0:
        subprocess.run(["ovsdb-tool", "cluster-to-standalone", folder / "standalone.db", folder / file], check=True)
        file = "standalone.db"
    Release(name, folder, {}, schema_root).load(northbound, file)
    return run("networks_info")["document"]


def relocate(monkeypatch, module, constant, host):
    path = host / getattr(module, constant).relative_to("/")
    monkeypatch.setattr(module, constant, path)
    return path


@of_sites(*NETWORKS)
def test_the_database_has_no_drift_and_keeps_its_ports(name, document, database, run, request):
    def ports():
        return {row["_uuid"]: row["addresses"] for row in database.rows("Logical_Switch_Port")}

    before, networks = ports(), NETWORKS[name]
    if name == "lan" and request.node.callspec.params["hosts"] in VERSIONS[VERSIONS.index("1.1.0") :]:
        networks = networks | EXCLUSIVE
        run("networks", refresh=True)  # as the upgrade playbook does for a newer OVN
    assert {each["name"] for each in document["networks"]} == networks
    assert run("networks_info")["drift"] == []
    run("networks", **document)
    assert ports() == before and not run("networks", **document)["changed"]


@of_sites(*NETWORKS)
def test_the_whole_history_can_be_undone(hosts, document, database, run):
    history = hosts / "host1/var/lib/overlay-ovn/backups"
    assert run("networks", rollback=min(history.glob("*.json")).stem, rollback_since=True, backup_dir=str(history))["changed"]
    assert not [row for table in ("Logical_Switch", "Logical_Router", "Port_Group") for row in database.rows(table)]


@of_sites("hardened")
@pytest.mark.parametrize("hosts", VERSIONS[VERSIONS.index("0.7.0") :], indirect=True)
def test_a_drain_survives_on_the_load_balancers_of_two_hosts(hosts, document, database, run):
    def members():
        return [sorted(row["ip_port_mappings"]) for row in database.rows("Load_Balancer")]

    assert sorted(each["host"] for each in document["network_load_balancers"]) == ["host1", "host2"]
    run("networks", **document)
    assert members() == [["10.173.1.12"]] * 2
    run("network_backend", network="net1", instance="c1", state="active", wait="none", wait_online=False)
    assert members() == [["10.173.1.11", "10.173.1.12"]] * 2


@of_sites("lan")
def test_the_acls_of_a_provider_network_still_apply(document, northbound, schema_root, short_path, run, request):
    northd = Northd(northbound, short_path, schema_root)
    request.addfinalizer(northd.stop)
    run("networks", **document, wait="sb", sb_connection=[northd.southbound.endpoint])
    expectations = [{"from": "198.18.1.1", "to": "dashboard", "port": port, "reachable": port == 80} for port in (80, 6379)]
    run("reachability", expectations=expectations, ignore_down=True, sb_connection=[northd.southbound.endpoint])


@of_sites("lan")
def test_every_container_record_matches_its_nic(hosts, document, run, monkeypatch):
    folder = relocate(monkeypatch, records, "RECORDS", hosts / "host1")
    stored = {nic.instance: nic.hwaddr for runtime in records.RUNTIMES for nic in records.read_nics(runtime)}
    assert len(stored) == len(list(folder.glob("*.json"))) > 0
    assert stored.items() <= {nic["instance"]: nic["hwaddr"] for nic in run("networks_info")["nics"]}.items()


@of_sites("hardened")
def test_only_the_administrators_package_hold_is_foreign(hosts, monkeypatch):
    relocate(monkeypatch, holds, "RECORD", hosts / "host1")
    assert set((hosts / "host1/run/observed/holds").read_text().split()) ^ holds.recorded() == {"ovn-common"}


@of_sites("hardened")
def test_exactly_the_collections_firewalld_rules_can_be_deleted(hosts, monkeypatch):
    listing = (hosts / "host2/run/observed/firewalld").read_text()
    monkeypatch.setattr(firewalld, "query", lambda _option: listing)
    mock_run(monkeypatch, firewalld_config, listing)
    relocate(monkeypatch, firewalld_config, "RECORD", hosts / "host2")
    commands = " ".join(each for each in firewalld_config.update({}, [], lambda _rule: False, True) if "--permanent" not in each)
    assert commands.count("--remove-rich-rule") == listing.count("rule family") > 0
    assert "--remove-interface=ovnbr0" in commands and "8080" in listing and "8080" not in commands


@of_sites("hardened")
def test_the_stored_zone_is_current(hosts, document, northbound, run, monkeypatch):
    manifest = relocate(monkeypatch, dns_zones, "MANIFEST", hosts / "host2")
    (zone,) = json.loads(manifest.read_text())
    zone = {key: value for key, value in zone.items() if key not in ("ca_cert", "certificate", "private_key")}
    manifest.write_text(json.dumps([zone | {"nb_connection": [northbound.endpoint], "path": f"{hosts}/host2{zone['path']}"}]))
    monkeypatch.setattr(dns_zones, "Systemd", lambda _timeout: Mock(states=lambda _name: [Mock(active=False)]))
    result = run("_dns_zones")
    assert (result["zones"], result["outdated"]) == (["lab.example"], [])
