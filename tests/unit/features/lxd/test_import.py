# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Conversion of an lxd_info result, recorded from Incus in molecule/incus, to inventory variables."""

from __future__ import annotations

import copy
import json
import sqlite3
import subprocess
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.features.lxd import info as lxd_info
from ansible_collections.overlay.ovn.plugins.module_utils.features.lxd.client import Client, Json, sql_string
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.nics import instance_nics
from ansible_collections.overlay.ovn.plugins.module_utils.network.acl.rule import CONDITIONS
from ansible_collections.overlay.ovn.plugins.module_utils.network.base.filters import sets_filters
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.bgp.keys import without_bgp
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.lxd.deployment import Deployment, unique_names
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.lxd.files import lxd_import
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.role_input import resource_list

from ...document.conftest import Site

pytestmark = pytest.mark.once
BLUE, UPLINK, NETWORK = range(3)


class Loader(yaml.SafeLoader):
    """Reads Ansible's !unsafe tag."""


Loader.add_constructor("!unsafe", lambda _loader, node: node.value)


@pytest.fixture
def info() -> Json:
    return json.loads(Path(__file__).with_name("incus-6.0.4.json").read_text(encoding="utf-8"))


def convert(*infos: Json, managed_bridges: bool = False) -> Json:
    hostvars = {f"host{number}": {"__lxd_info": each} for number, each in enumerate(infos, 1)}
    result = lxd_import({**hostvars, "other": {}}, list(hostvars), ["other"], managed_bridges, "/nonexistent")
    return result | yaml.load(result["files"]["inventory.yml"], Loader)["all"] | {"keys": {each["key"] for each in result["unmapped"]}}


def apply(site: Site, variables: Json) -> None:
    document = {name.removeprefix("ovn_"): value for name, value in variables.items() if name.startswith("ovn_network")}
    nics = instance_nics(variables["ovn_instances"], variables["ovn_networks"], {}, None, {})
    site.apply({**document, "uplinks": list(map(without_bgp, variables["ovn_uplinks"])), "network_nics": [nic["options"] for nic in nics]})


def test_variables_produce_the_names_and_addresses_of_the_daemon(info: Json, northbound: Any) -> None:
    site, result = Site(northbound), convert(info)
    apply(site, result["vars"])
    web = info["instances"][-1]
    port = site.row("Logical_Switch_Port", f"incus-net2-instance-{web['uuid']}-eth0")
    assert port["_uuid"] in site.row("Port_Group", "incus_acl1")["ports"]
    assert f"{web['volatile']['eth0']['hwaddr']} 10.1.1.10" in str(port["addresses"])
    assert site.row("Logical_Router_Port", "incus-net3-lr-lrp-peer-net2")["mac"] == info["networks"][BLUE]["hwaddr"]
    assert result["keys"] == {"name", "user.team", "boot.priority"}
    assert result["vars"]["ovn_network_acls"][0]["ingress"][2]["source"] == ["@inet/blue-inet"]
    assert result["hosts"]["other"] == {"ovn_uplink_parents": {"UPLINK": "none"}}
    assert "!unsafe '{{ not a template }}'" in result["files"]["inventory.yml"]


def test_direct_routing_is_reported_and_stays_closed(info: Json) -> None:
    result = convert(info)
    (line,) = (each for each in result["report"] if "allow_direct_routing" in each)
    assert ": blue-inet, inet. " in line and "allow_direct_routing" not in result["files"]["inventory.yml"]


def test_grouped_keys_are_mapped_and_secrets_are_not_reported(info: Json, northbound: Any) -> None:
    info["server"]["config"]["core.bgp_asn"] = "65000"
    info["networks"][UPLINK]["config"] |= {
        "bgp.peers.r1.address": "198.18.1.1",
        "bgp.peers.r1.asn": "65001",
        "bgp.peers.r1.password": "secret",
        "bgp.peers.r1.future": "secret",
        "vlan.tagged": "10,20-29",
        "mtu": "secret",
    }
    info["networks"][NETWORK]["config"]["ipv4.dhcp.routes"] = "10.8.0.0/16,10.1.1.8,10.9.0.0/16,10.1.1.9"
    info["instances"][0]["nics"]["eth0"] |= {"mtu": "1400", "connected": "false", "ipv4.gateway": "none"}
    result = convert(info)
    apply(
        Site(northbound), {**result["vars"], "ovn_networks": [{**each, "port_security": False} for each in result["vars"]["ovn_networks"]]}
    )
    uplink, nic = result["vars"]["ovn_uplinks"][0], result["vars"]["ovn_instances"][0]["nics"][0]
    assert uplink["bgp_peers"] == [{"name": "r1", "address": "198.18.1.1", "asn": 65001, "password": "secret"}]
    assert (result["vars"]["ovn_bgp_asn"], uplink["vlan_tagged"], nic["mtu"], nic["connected"]) == (65000, ["10", "20-29"], 1400, False)
    assert result["vars"]["ovn_networks"][1]["ipv4_dhcp_routes"] == ["10.8.0.0/16,10.1.1.8", "10.9.0.0/16,10.1.1.9"]
    assert {"bgp_peers[0].future", "mtu", "ipv4.gateway"} <= result["keys"]
    assert "secret" not in str(result["report"])


@pytest.mark.parametrize("managed", [False, True])
def test_bridge_keys_are_mapped_only_for_a_managed_bridge(info: Json, northbound: Any, managed: bool) -> None:
    info["networks"][UPLINK] |= {
        "type": "bridge",
        "config": {
            "ipv4.address": "198.18.1.1/24",
            "ipv6.address": "fd42:18:1::1/64",
            "ipv4.nat": "true",
            "ipv4.routes": "198.18.1.208/28",
            "ipv4.ovn.ranges": "198.18.1.100-198.18.1.199",
            "ipv4.dhcp.ranges": "198.18.1.10-198.18.1.99",
        },
    }
    info["chassis"]["mappings"]["UPLINK"]["ports"] = ["incusovn1b"]
    result = convert(info, managed_bridges=managed)
    apply(Site(northbound), result["vars"])
    assert result["vars"]["ovn_uplinks"][0].get("ipv4_nat", False) == managed == ("ipv4.nat" not in result["keys"])
    assert result["hosts"]["host1"]["ovn_uplink_parents"] == {"UPLINK": {"parent": "UPLINK", "force": True}}


def use_bridge(info: Json, config: Json) -> None:
    info["networks"][UPLINK] |= {
        "type": "bridge",
        "config": {
            "ipv4.address": "198.18.1.1/24",
            "ipv6.address": "fd42:18:1::1/64",
            "ipv4.routes": "198.18.1.208/28",
            "ipv4.ovn.ranges": "198.18.1.100-198.18.1.199",
            "ipv4.dhcp.ranges": "198.18.1.10-198.18.1.99",
            **config,
        },
    }


def test_unusual_valid_values_are_imported(info: Json, northbound: Any) -> None:
    use_bridge(info, {"ipv4.dhcp.expiry": "infinite", "ipv6.dhcp.stateful": "true"})
    info["networks"][BLUE]["config"] = {"network": "none", "ipv4.address": "10.1.2.1/24", "ipv4.nat": "true"}
    info["acls"][0]["ingress"].append(info["acls"][0]["ingress"][0] | {"description": "again"})
    result = convert(info, managed_bridges=True)
    assert not result["blockers"]
    apply(Site(northbound), result["vars"])


@pytest.mark.parametrize(
    ("network", "config", "key"),
    [
        (NETWORK, {"dns.domain": "not a domain"}, "ovn_networks[1].dns_domain"),
        (NETWORK, {"ipv4.address": "10.9.1.1/24"}, "ovn_instances[3].nics[0].ipv4_address"),
        (NETWORK, {"security.acls.default.egress.action": "allow-stateless"}, "security.acls.default.egress.action"),
        (NETWORK, {"parent": "net1"}, "parent"),
        (UPLINK, {"vlan": "0"}, "ovn_uplinks[0].vlan"),
        (UPLINK, {"bgp.peers.r.address": "198.18.1.1", "bgp.peers.r.password": "top secret"}, "ovn_uplinks[0].bgp_peers[0].password"),
    ],
)
def test_a_rejected_value_is_listed_and_blocks_the_takeover(info: Json, network: int, config: Json, key: str) -> None:
    info["networks"][network]["config"] |= config
    result = convert(info)
    assert result["blockers"] and key in result["keys"] and "secret" not in str(result["report"])


def test_default_actions_that_the_daemon_ignores_block_no_nic(info: Json) -> None:
    config = info["networks"][NETWORK]["config"]
    config.pop("security.acls", None)
    config["security.acls.default.ingress.action"] = "drop"
    info["instances"][0]["nics"]["eth0"]["security.acls.default.egress.action"] = "reject"
    variables = convert(info)["vars"]
    nics = [nic for instance in variables["ovn_instances"] for nic in instance["nics"]]
    assert not any(map(sets_filters, variables["ovn_networks"]))
    assert {bool(nic.get("security_acls")) for nic in nics} == {True, False}
    for nic in nics:
        has_acls = bool(nic.get("security_acls"))
        assert (sets_filters(nic), nic.get("security_acls_default_ingress_action")) == (has_acls, "drop" if has_acls else None)


def web_nic(result: Json) -> Json:
    return result["vars"]["ovn_instances"][-1]["nics"][0]


@pytest.mark.parametrize("direction", ["ingress", "egress"])
@pytest.mark.parametrize(
    ("inherited", "own", "imported", "blocks"),
    [
        ("", "allow", None, True),
        ("drop", "allow", None, True),
        ("allow", "drop", "drop", True),
        ("allow", "allow", "allow", False),
        ("", "drop", "drop", False),
    ],
)
def test_a_nic_that_reverses_the_default_action_of_its_network_stays_closed(
    info: Json, direction: str, inherited: str, own: str, imported: str | None, blocks: bool
) -> None:
    key = f"security.acls.default.{direction}.action"
    info["networks"][NETWORK]["config"] |= {"security.acls": "iweb", key: inherited}
    info["instances"][-1]["nics"]["eth0"][key] = own
    result = convert(info)
    assert web_nic(result).get(key.replace(".", "_")) == imported
    assert bool(result["blockers"]) == (key in result["keys"]) == blocks


@pytest.mark.parametrize("key", ["security.mac_filtering", "security.ipv4_filtering", "security.ipv6_filtering"])
def test_spoofing_protection_becomes_port_security(info: Json, northbound: Any, key: str) -> None:
    device = info["instances"][-1]["nics"]["eth0"]
    device[key] = "false"
    result = convert(info)
    assert "port_security" not in web_nic(result) and not result["blockers"]
    device[key] = "true"
    site, result = Site(northbound), convert(info)
    assert not result["blockers"] and any(key in line for line in result["report"])
    apply(site, result["vars"])
    assert site.row("Logical_Switch_Port", f"incus-net2-instance-{info['instances'][-1]['uuid']}-eth0")["port_security"]


def test_a_promiscuous_nic_is_imported_without_port_security(info: Json, northbound: Any) -> None:
    info["instances"][-1]["nics"]["eth0"]["security.promiscuous"] = "true"
    result = convert(info)
    assert web_nic(result)["port_security"] is False and any("port_security: false" in line for line in result["report"])
    apply(Site(northbound), result["vars"])


def test_an_unknown_security_key_blocks_the_takeover(info: Json) -> None:
    info["instances"][0]["nics"]["eth0"]["security.future"] = "false"
    for network in (NETWORK, UPLINK):
        info["networks"][network]["config"]["security.future"] = "true"
    assert {each.split()[0] for each in convert(info)["blockers"]} == {"NIC", "network", "uplink"}


@pytest.mark.parametrize("managed", [False, True])
def test_the_acls_of_a_bridge_block_only_its_own_takeover(info: Json, managed: bool) -> None:
    use_bridge(info, {"security.acls": "iweb"})
    assert convert(info, managed_bridges=managed)["blockers"] == (["uplink default/UPLINK"] if managed else [])


def test_empty_conditions_of_the_daemon_are_omitted(info: Json) -> None:
    expected = convert(info)["vars"]["ovn_network_acls"]
    info["acls"][0]["ingress"] = [dict.fromkeys(CONDITIONS, "") | rule for rule in info["acls"][0]["ingress"]]
    result = convert(info)
    assert result["vars"]["ovn_network_acls"] == expected and not result["blockers"]


def test_an_invalid_zone_is_listed(info: Json) -> None:
    del info["zones"][0]["config"]["dns.nameservers"]
    result = convert(info)
    assert "ovn_dns_zones[0].dns_nameservers" in result["keys"] and not result["blockers"]


@pytest.mark.parametrize("managed", [False, True])
def test_a_bridge_subnet_that_is_no_longer_announced_is_named(info: Json, managed: bool) -> None:
    info["server"]["config"]["core.bgp_asn"] = "65000"
    use_bridge(info, {"ipv4.nat": "false", "ipv6.nat": "true", "bgp.peers.r.address": "198.18.0.1", "bgp.peers.r.asn": "65001"})
    report = str(convert(info, managed_bridges=managed)["report"])
    assert ("198.18.1.0/24" in report) != managed and "fd42:18:1::/64" not in report


def test_pools_and_address_sets(info: Json, northbound: Any) -> None:
    network = info["networks"][NETWORK]
    network["load_balancer_pools"] = [
        {"name": "web", "config": {"target_port": "80", "healthcheck": "false"}, "instances": [{"name": "iweb"}]}
    ]
    network["load_balancers"][0]["ports"].append({"protocol": "tcp", "listen_port": "90", "target_pool": "web"})
    info["address_sets"] = [{"name": "office", "project": "default", "id": 7, "addresses": ["10.7.0.0/16"]}]
    site = Site(northbound)
    apply(site, convert(info)["vars"])
    assert site.row("Load_Balancer", "incus-net2-lb-198.18.1.211-tcp")["vips"]["198.18.1.211:90"] == "10.1.1.10:80"
    assert list(site.row("Address_Set", "incus_set7_ip4")["addresses"]) == ["10.7.0.0/16"]


@pytest.mark.parametrize(
    ("version", "flavor"), [("6.0.5", "lxd"), ("6.0.6", "incus"), ("6.15", "lxd"), ("6.16", "incus"), ("7.0.2", "incus")]
)
def test_acl_flavor_follows_the_incus_release(info: Json, version: str, flavor: str) -> None:
    info["server"]["version"] = version
    assert convert(info)["vars"]["ovn_network_acls"][0]["flavor"] == flavor


def test_cluster_members(info: Json) -> None:
    info["members"] = {"host1": [], "second": ["ovn-chassis"]}
    for instance in info["instances"]:
        instance["location"] = "second"
    second = copy.deepcopy({key: info[key] for key in ("server", "chassis", "networks")})
    second["server"]["name"] = "second"
    second["networks"][UPLINK]["config"]["parent"] = "eth7"
    result = convert(info, second)
    assert {each["host"] for each in result["vars"]["ovn_instances"]} == {"host2"}
    assert [result["hosts"][host]["ovn_uplink_parents"]["UPLINK"] for host in ("host1", "host2")] == [
        "none",
        {"parent": "eth7", "bridge": "incusovn1"},
    ]
    second["server"]["fingerprint"] = "another cluster"
    for hosts in ({"host1": info}, {"host1": info, "host2": second}):
        with pytest.raises(InvalidInput) as caught:
            Deployment(hosts)
        assert caught.value.faults[0].path == "ovn_hosts"


def test_an_incomplete_acl_rule_prevents_the_release(info: Json) -> None:
    info["acls"][0]["ingress"][0]["protocol"] = "sctp"
    done = subprocess.run(
        ["/bin/sh", "-c", convert(info)["files"]["release-host1.sh"]], env={"PATH": "/none"}, capture_output=True, text=True, check=False
    )
    assert done.returncode == 1 and "default/iweb" in done.stderr


@pytest.mark.parametrize(("key", "value"), [("protocol", "sctp"), ("future", "condition")])
def test_an_unmapped_acl_condition_fails_validation(info: Json, key: str, value: str) -> None:
    info["acls"][0]["ingress"][0][key] = value
    result = convert(info)
    assert result["blockers"] == ["ACL default/iweb"]
    (fault,) = resource_list(result["vars"]["ovn_network_acls"], "ovn_network_acls")[1]
    assert fault.path.startswith("ovn_network_acls[0].ingress[0]")


def test_an_import_without_networks_keeps_the_earlier_import(info: Json, tmp_path: Path) -> None:
    def fails() -> bool:
        return "error" in lxd_import({"host1": {"__lxd_info": info}}, ["host1"], [], False, str(tmp_path))

    (tmp_path / "inventory.yml").write_text(convert(info)["files"]["inventory.yml"])
    assert not fails()
    info["networks"] = []
    assert fails()
    (tmp_path / "inventory.yml").write_text("$ANSIBLE_VAULT;1.1;AES256\n")
    assert fails()
    (tmp_path / "inventory.yml").write_text(convert(info)["files"]["inventory.yml"])
    assert not fails()


def test_server_and_project_settings_are_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    server = dict.fromkeys(("core.bgp_address", "core.syslog_socket", "network.hwaddr_pattern", "network.ovn.client_key"), "secret")
    project = dict.fromkeys(("limits.networks", "limits.networks.uplink_ips.ipv4.UPLINK", "restricted.networks.uplinks"), "secret")
    environment = {
        "server": "incus",
        "server_version": "6.0.4",
        "server_name": "h",
        "server_clustered": False,
        "certificate_fingerprint": "",
    }
    api = {
        "/1.0": {"environment": environment, "config": {**server, "core.bgp_asn": "65000", "core.https_address": ":8443"}},
        "/1.0/projects": [{"name": "blue", "config": {**project, "limits.cpu": "2"}}],
        "/1.0/network-integrations": [{"name": "region", "config": {"ovn.client_key": "secret"}}],
    }
    monkeypatch.setattr(Client, "request", lambda _self, _method, url: api.get(url.partition("?")[0]))
    monkeypatch.setattr(lxd_info, "_chassis", lambda _params: {"system_id": "h", "encap_ip": "198.18.0.11", "mappings": {}})
    info = lxd_info.run_lxd_info({"socket": __file__, "timeout": 1, "resources": True}, False)
    assert {(each["resource"], each["key"]) for each in convert(info)["unmapped"]} == {
        *(("server", key) for key in server),
        *(("project blue", key) for key in project),
        ("integration region", "*"),
    }
    assert "secret" not in str(info)


def test_a_prefixed_name_does_not_collide() -> None:
    keys = [("default", "web"), ("blue", "web"), ("default", "blue-web")]
    assert list(unique_names([{"project": project, "name": name, "id": 4} for project, name in keys]).values()) == [
        "web",
        "blue-web-4",
        "blue-web",
    ]


@pytest.mark.parametrize("text", ["eth0", "it's; here", "two\nEND\nlines"])
def test_sql_strings_stay_text(text: str) -> None:
    database = sqlite3.connect(":memory:")
    assert database.execute(f"SELECT {sql_string(text)}").fetchone() == (text,)
    database.close()
    assert not set(";\n") & set(sql_string(text))


@pytest.mark.parametrize("value", ["none", "None"])
def test_the_domain_none_is_reported_and_replaced(info: Json, value: str) -> None:
    use_bridge(info, {"dns.domain": value})
    info["networks"][NETWORK]["config"]["dns.domain"] = value
    result = convert(info, managed_bridges=True)
    domains = {each["dns_domain"] for kind in ("ovn_uplinks", "ovn_networks") for each in result["vars"][kind] if "dns_domain" in each}
    assert domains == {"incus"} and not result["blockers"] and "dns.domain" in result["keys"]


def test_the_report_says_that_an_ingress_rule_is_not_enough(info: Json) -> None:
    assert "both ends" in str(convert(info)["report"])
    for acl in info["acls"]:
        acl["ingress"] = []
    assert "both ends" not in str(convert(info)["report"])
