# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Settings that an older OVN release would misread are rejected, and the table of releases matches OVN's source."""

from __future__ import annotations

import json
import re
import subprocess
from pathlib import Path

import pytest
import yaml

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.host.chassis.keys import KEYS
from ansible_collections.overlay.ovn.plugins.module_utils.host.chassis.release import release_faults
from ansible_collections.overlay.ovn.plugins.module_utils.model import northbound as nb
from ansible_collections.overlay.ovn.plugins.module_utils.model.marks import MARK_PREFIX
from ansible_collections.overlay.ovn.plugins.module_utils.prerequisites.introduced import NEW_FIELDS, NEW_KEYS, NEW_VALUES
from ansible_collections.overlay.ovn.plugins.module_utils.prerequisites.releases import SCHEMA_VERSIONS
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.document import oldest_release

from ...support.northd import Northd
from ...support.servers import SCHEMAS, Server
from ...support.tenants import WAN, network, nic, uplinked
from ...tools import ovn_keys
from ..acl.test_provider import LAN
from ..acl.test_provider import NETWORK as PROVIDER
from ..conftest import Database
from ..document.conftest import Site

RECORD = json.loads(ovn_keys.RECORD.read_text())
MAC = "00:16:3e:00:00:01"


def by_name(table):
    return {name: since for since, names in table.items() for name in names.split()}


def newer(section, names):
    return {name: RECORD[section][name] for name in names if RECORD[section][name] not in ("", ovn_keys.OLDEST)}


def test_every_key_and_field_has_the_release_of_the_source():
    assert RECORD["keys"].keys() == ovn_keys.northbound_keys() | ovn_keys.chassis_keys(), "run tests/tools/ovn_keys.py"
    assert RECORD["fields"].keys() == ovn_keys.match_fields(), "run tests/tools/ovn_keys.py"
    # OVN has always composed these names at run time.
    assert all(name.startswith(("ct.", "dnat_force")) for section in RECORD.values() for name, since in section.items() if not since)
    assert by_name(NEW_KEYS) == newer("keys", ovn_keys.northbound_keys())
    assert by_name(NEW_FIELDS) == newer("fields", ovn_keys.match_fields())
    backported = {"garp-max-timeout-sec", "ovn-ofctrl-wait-before-clear"}
    assert {key.key: key.since for key in KEYS if key.since and key.key not in backported} == newer(
        "keys", ovn_keys.chassis_keys() - backported
    )


@pytest.fixture
def release(short_path, schema_root, request):
    """Return a function that starts a database with the version numbers of an OVN release."""

    def start(version):
        folder = short_path / version
        folder.mkdir()
        schema = json.loads((schema_root / SCHEMAS["OVN_Northbound"]).read_text())
        (folder / "schema").write_text(json.dumps({**schema, "version": ".".join(map(str, SCHEMA_VERSIONS[version[:5]]))}))
        subprocess.run(["ovsdb-tool", "create", folder / "empty", folder / "schema"], check=True)
        database = Database(Server(folder, schema_root, "OVN_Northbound", folder / "empty"))
        request.addfinalizer(database.server.stop)
        database.nbctl("init", "--", "set", "NB_Global", ".", f"options:northd_internal_version={version}-20.21.0-61.4")
        return database

    return start


def switch(**options):
    return {"switches": [{"name": "s", **options}]}


def port(**options):
    return switch(ports=[{"name": "p", **options}])


def acl(match):
    return switch(acls=[{"direction": "to-lport", "priority": 1, "action": "drop", "match": match}])


@pytest.mark.once
@pytest.mark.parametrize(
    "old, new, topology, option, value",
    [
        ("22.03.8", "22.06.0", port(options={"requested-chassis": "a,b"}), "options", "a,b"),
        ("25.03.3", "25.09.0", port(options={"activation-strategy": "rarp,garp"}), "options", "rarp,garp"),
        ("23.03.3", "23.06.0", port(options={"arp_proxy": "10.1.0.1/32 10.2.0.0/24"}), "options", "'10.2.0.0/24' needs"),
        ("23.03.3", "23.06.0", port(options={"arp_proxy": f"{MAC} 10.1.0.1"}), "options", MAC),
        ("25.09.2", "24.03.8", port(port_security=[f"VRRPv3 {MAC}"]), "port_security", "VRRPv3"),
        ("24.09.3", "25.03.0", port(type="switch"), "type", "switch"),
        ("25.09.4", "26.03.0", switch(other_config={"dynamic-routing-redistribute": "fdb,ip"}), "other_config", "fdb,ip"),
        ("24.03.3", "24.03.4", acl("nd_ns_mcast"), "match", "nd_ns_mcast"),
        (
            "23.09.6",
            "24.03.0",
            {"routers": [{"name": "r", "options": {"mac_binding_age_threshold": "10.0.0.0/8:30"}}]},
            "options",
            "10.0.0.0/8:30",
        ),
        ("22.09.3", "22.12.0", {"load_balancers": [{"name": "b", "options": {"neighbor_responder": "none"}}]}, "options", "none"),
        (
            "23.03.3",
            "23.06.0",
            {"dhcp_options": [{"name": "d", "cidr": "fd42::/64", "options": {"server_id": MAC, "bootfile_name": '"a"'}}]},
            "options",
            "boot",
        ),
    ],
)
def test_a_value_that_would_be_misread_is_rejected_before_writing(release, old, new, topology, option, value):
    database = release(old)
    with pytest.raises(InvalidInput) as error:
        database.topology(topology)
    [fault] = error.value.faults
    assert fault.path.endswith(option) and value in fault.message and old in fault.message
    assert not any(Site(database.server).rows().values())
    assert release(new).topology(topology)["changed"]


@pytest.mark.once
def test_stored_values_and_similar_names_pass(release):
    database = release("22.03.8")
    database.topology(switch(ports=[{"name": "p"}, {"name": "rarp"}]))
    database.nbctl("lsp-set-options", "p", "requested-chassis=a,b")
    assert database.topology(port(options={"mcast_flood": "true"}))["changed"]
    assert database.topology({**acl('outport == "rarp" && ip4.src == $rarp'), "address_sets": [{"name": "rarp"}]})["changed"]
    lease = {"server_id": "10.0.0.1", "server_mac": MAC, "lease_time": "60"}
    for options in (lease, {"bootfile_name": '"a"'}):
        assert database.task(nb.DHCP_OPTIONS, name="d", cidr="10.0.0.0/24", options=options)["changed"]


@pytest.mark.once
def test_a_migration_is_rejected_on_22_03(release):
    site, nic = Site(release("22.03.8").server), {"network": "n", "instance": "vm", "requested_chassis": "host1"}
    site.apply({"networks": [{"name": "n"}], "network_nics": [nic]})
    before = site.rows()
    for check in (True, False):
        with pytest.raises(InvalidInput, match="^migrate_to: .*vm.*host1,host2.*22.06"):
            site.apply({"network_nics": [{**nic, "migrate_to": "host2"}]}, check)
        with pytest.raises(InvalidInput, match="^requested_chassis: .*vm.*host1,host2.*22.06"):
            site.apply({"network_nics": [{**nic, "requested_chassis": "host1,host2"}]}, check)
    assert site.rows() == before


ROUTED = {
    **WAN,
    "ipv4_gateway_hwaddr": None,
    "ipv6_gateway_hwaddr": None,
    "ipv4_routes": ["198.18.7.0/24"],
    "ipv6_routes": ["fd42:18:7::/64"],
}


def forwarded(address, flavor="lxd", **uplink):
    return {
        "uplinks": [{**ROUTED, **uplink}],
        "networks": [network("a1", **uplinked(nat=True), flavor=flavor)],
        "network_nics": [nic("a1", 10)],
        "network_forwards": [{"network": "a1", "listen_address": address, "target_instance": "a1h10"}],
    }


def on_lan(**options):
    return {"uplinks": [LAN], "networks": [PROVIDER], "network_nics": [nic("a1", 10, **options)]}


@pytest.mark.once
@pytest.mark.parametrize(
    "accepted, refused, path",
    [
        (forwarded("198.18.7.1"), {"uplinks": [{**ROUTED, "shared_switch": True}]}, "listen_address"),
        (forwarded("198.18.7.1"), forwarded("fd42:18:7::1"), "network_forwards[0].listen_address"),
        (forwarded("198.18.7.1"), forwarded("::"), "network_forwards[0].listen_address"),
        (forwarded("fd42:18:7::1", ovn_ingress_mode="routed"), forwarded("fd42:18:7::1"), "network_forwards[0].listen_address"),
        (forwarded("fd42:18:7::1", "incus"), {"uplinks": [{**ROUTED, "ipv4_gateway_hwaddr": MAC}]}, "uplinks[0].ipv4_gateway_hwaddr"),
        (on_lan(), on_lan(port_security=True), "network_nics[0].port_security"),
    ],
)
def test_what_cannot_work_on_22_03_is_refused(release, accepted, refused, path):
    site = Site(release("22.03.8").server)
    assert "22.06" not in str(site.apply(accepted).get("warnings"))
    before = site.rows()
    for check in (True, False):
        with pytest.raises(InvalidInput) as error:
            site.apply(refused, check)
        assert [each.path for each in error.value.faults] == [path]
    assert site.rows() == before


@pytest.mark.once
@pytest.mark.parametrize(
    "stored, kind, option",
    [(forwarded("fd42:18:7::1"), "network_forwards", "listen_address"), (on_lan(port_security=True), "network_nics", "port_security")],
)
def test_what_is_deployed_on_22_03_only_warns(release, monkeypatch, tmp_path, stored, kind, option):
    database, history = release("22.03.8"), {"backup_dir": str(tmp_path)}
    site = Site(database.server)
    with monkeypatch.context() as patch:
        patch.setattr(oldest_release, "SINCE", "22.03")
        site.apply(stored)
    result = site.apply({**stored, "network_nics": [*stored["network_nics"], nic("a1", 11)]})
    assert result["changed"] and any(each.startswith(option) for each in result["warnings"])
    saved = site.apply({kind: stored[kind]}, state="absent", backup=True, **history)
    assert site.apply({}, rollback=saved["backup_file"], **history)["changed"]


@pytest.mark.once
def test_network_resources_write_nothing_else_that_22_03_lacks(release, monkeypatch):
    monkeypatch.setattr(oldest_release, "SINCE", "22.03")
    site = Site(release("22.03.8").server)
    site.apply(yaml.safe_load((Path(__file__).parents[1] / "compat/site.yml").read_text())["document"])
    rows = [(table, row) for table, rows in site.rows().items() for row in rows.values()]
    keys = {
        key for table, row in rows for column in nb.TABLES[table].keyed for key in row.get(column, ()) if not key.startswith(MARK_PREFIX)
    }
    assert newer("keys", keys).keys() <= {"neighbor_responder", *(rule.key for rule in NEW_VALUES if rule.resource_option)}
    assert not {word for _table, row in rows for word in re.findall(r"[\w.]+", row.get("match", ""))} & by_name(NEW_FIELDS).keys()


@pytest.mark.once
def test_a_published_subnet_only_warns_because_the_uplink_may_route_it(release):
    uplink = {
        "name": "up",
        "ipv4_gateway": "198.18.1.1/24",
        "ipv4_ovn_ranges": ["198.18.1.100-198.18.1.199"],
        "ipv4_routes": ["198.18.2.0/24"],
    }
    result = Site(release("23.03.1").server).apply(
        {
            "uplinks": [uplink],
            "networks": [{"name": "n", "network": "up", "l2proxy": "arp_proxy", "ipv6_address": "none"}],
            "network_nics": [{"network": "n", "instance": "c", "ipv4_routes_external": ["198.18.2.64/30"]}],
        }
    )
    assert any(each.startswith("l2proxy") and "198.18.2.64/30" in each for each in result["warnings"])


@pytest.mark.each_release
def test_a_proxied_subnet_is_rejected_exactly_if_northd_misreads_it(database, short_path, schema_root, request):
    northd = Northd(database.server, short_path, schema_root)
    request.addfinalizer(northd.stop)
    database.topology(
        {
            "routers": [{"name": "r", "ports": [{"name": "rp", "mac": MAC, "networks": ["10.0.0.1/24"]}]}],
            **port(type="router", addresses=["router"], options={"router-port": "rp"}),
        }
    )
    try:
        accepted = database.topology(port(options={"arp_proxy": "10.2.0.0/24"}), check=True)["changed"]
    except InvalidInput:
        accepted = False
    database.nbctl("--wait=sb", "set", "Logical_Switch_Port", "p", "options:arp_proxy=10.2.0.0/24")
    flows = subprocess.check_output(["ovn-sbctl", f"--db={northd.southbound.endpoint}", "lflow-list"], text=True)
    assert "10.2.0.0" in flows and ("10.2.0.0/24" in flows) == accepted


@pytest.mark.parametrize(
    "version, addresses, rejected",
    [
        ("25.09.4", ["10-10.0.0.1"], True),
        ("25.09.4", ["10.0.0.1"], False),
        ("26.03.0", ["10-10.0.0.1"], False),
    ],
)
def test_evpn_addresses_per_vni_need_26_03(version, addresses, rejected):
    assert [fault.path for fault in release_faults({"encap_type": None, "evpn_local_ip": addresses}, version)] == [
        "evpn_local_ip"
    ] * rejected
