# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The validation and the life cycle of several provider networks on an uplink, and of the NICs that need one of their own."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest
import yaml

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.model.vlans import NO_TRUNK, TRUNK_REMEDY
from ansible_collections.overlay.ovn.plugins.module_utils.network.nic import read
from ansible_collections.overlay.ovn.plugins.module_utils.tasks import networks_info
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.document import recollection
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.forwarding import required_uplinks

from ...support.tasks import as_module
from .conftest import ALLOW, UPLINK, Site
from .test_provider_input import PROVIDER, pending

TRUNK = {**UPLINK, "vlan_tagged": ["10", "20"]}
OWN = {"name": "lan-fw", "provider": "UPLINK"}
TV = {"network": "lan", "instance": "tv", "hwaddr": "02:00:00:00:00:10", "ipv4_address": "198.18.1.10"}
PLAIN = {"network": "lan-fw", "instance": "fw", "requested_chassis": "hv0", "security_acls": ["web"]}
FIREWALL = {**PLAIN, "security_promiscuous": True}
FEATURES = [{"security_promiscuous": True}, {"migrate_to": "hv1"}, {"requested_chassis": "hv0,hv1"}]
REJECT = {"action": "reject", "protocol": "tcp"}
ACLS = [{"name": "web", "ingress": [ALLOW], "egress": [REJECT]}, {"name": "rude", "ingress": [REJECT]}]
SITE = {"uplinks": [TRUNK], "networks": [PROVIDER, OWN], "network_acls": ACLS}


def fault(site: Site, **task: object) -> Fault:
    """Return the only error of a task, which must not write anything."""
    before = site.dump()
    with pytest.raises(InvalidInput) as raised:
        site.document(**{"uplinks": [], **task})
    assert site.dump() == before
    (found,) = raised.value.faults
    return found


def config(site: Site) -> dict[str, str]:
    return next(row["other_config"] for row in site.rows("Logical_Switch") if row["name"] == "overlay-lan-fw-ls-int")


def nbctl(site: Site, command: str) -> None:
    subprocess.run(["ovn-nbctl", f"--db={site.server.endpoint}", *command.split()], check=True)


@pytest.mark.parametrize("feature", FEATURES, ids=lambda feature: next(iter(feature)))
def test_an_exclusive_nic_is_alone_and_rejects_nothing(site: Site, feature: dict) -> None:
    exclusive = {**PLAIN, **feature}
    beside = {**exclusive, "network": "lan"}
    assert fault(site, **SITE, network_nics=[TV, beside]).path == "network_nics[1].network"
    site.document(**SITE, network_nics=[TV])
    error = fault(site, network_nics=[beside])
    added, changed = map(yaml.safe_load, error.message.split("'")[1::2])
    site.document(uplinks=[], networks=added, network_nics=[{**beside, **changed}])
    assert pending(site) == ([], [])

    second = {**TV, "network": "lan-fw", "instance": "second", "hwaddr": None, "ipv4_address": None}
    assert fault(site, network_nics=[second]).path == "network_nics[0].network"
    assert fault(site, network_nics=[exclusive, {**second, "requested_chassis": "hv0", **feature}]).path == "network_nics[1].network"
    assert fault(site, network_nics=[{**exclusive, "security_acls": ["rude"]}]).path == "network_nics[0].security_acls"
    for task in (
        {"networks": [{**OWN, "security_acls": ["rude"]}]},
        {"network_acls": [{**ACLS[1], "name": "web"}]},
        {"network_acls": [{**ACLS[1], "name": "web", "flavor": "incus"}]},
    ):
        assert fault(site, **task).path == "NIC lan-fw fw eth0 (in the database).security_acls"
    site.acl("web", ingress=[{**REJECT, "state": "disabled"}])
    # One task can end the feature and add what it excluded.
    site.document(network_nics=[PLAIN, second], network_acls=[{**ACLS[1], "name": "web"}])
    assert {key for row in site.rows("Logical_Switch_Port") for key in row["options"]} == {"network_name", "requested-chassis"}
    assert pending(site) == ([], [])
    site.document(uplinks=[], network_nics=[{**PLAIN, "state": "absent"}])
    assert not site.meters()


@pytest.mark.each_release
@pytest.mark.parametrize("feature", FEATURES[1:], ids=lambda feature: next(iter(feature)))
def test_the_meter_for_tunnel_errors_outlasts_a_migration(site: Site, feature: dict) -> None:
    site.document(**SITE, network_nics=[{**PLAIN, **feature}, TV])
    meters = site.meters()
    if not meters:
        pytest.skip("requires OVN 24.03")
    moved = {**PLAIN, "requested_chassis": "hv1"}
    for nic in (moved, {**moved, "security_acls": []}, {**PLAIN, **feature}, moved):
        assert site.document(uplinks=[], network_nics=[nic])["changed"]
        assert not site.document(**SITE, network_nics=[nic, TV])["changed"]
        assert site.meters() == meters and pending(site) == ([], [])
    site.document(uplinks=[], network_nics=[{**moved, "state": "absent"}])
    site.document(uplinks=[], network_nics=[moved])
    assert not site.meters()


def test_the_advice_keeps_the_mac_address_of_an_existing_nic(site: Site) -> None:
    beside = {**PLAIN, "network": "lan"}
    mac = site.document(**SITE, network_nics=[beside, TV])["network_nics"][0]["hwaddr"]
    assert yaml.safe_load(fault(site, network_nics=[{**beside, "migrate_to": "hv1"}]).message.split("'")[3])["hwaddr"] == mac


def test_single_modules_validate_and_update_the_other_resources(site: Site, capsys: pytest.CaptureFixture) -> None:
    def run(module: str, arguments: dict, check: bool = False) -> dict:
        return as_module(capsys, module, {**arguments, "nb_connection": [site.server.endpoint]}, check)

    site.document(**SITE, network_nics=[TV])
    assert run("network_nic", FIREWALL, check=True)["changed"] and "vlan-passthru" not in config(site)
    assert [run("network_nic", FIREWALL)["changed"] for _attempt in range(2)] == [True, False]
    assert config(site)["vlan-passthru"] == "true"
    for module, arguments in (
        ("network_nic", {"network": "lan-fw", "instance": "second"}),
        ("network_acl", {"name": "web", "ingress": [REJECT]}),
        ("network", {**OWN, "port_security": True}),
    ):
        assert len(run(module, arguments)["faults"]) == 1
    assert run("network", {**PROVIDER, "uplinks": [UPLINK]})["changed"] and "vlan-passthru" not in config(site)
    assert pending(site) == ([], [])


def test_the_trunk_follows_each_task_and_leaves_other_settings(site: Site, tmp_path: Path) -> None:
    def is_trunk(**task: object) -> bool:
        site.document(**{"uplinks": [], **task})
        assert pending(site) == ([], [])
        assert any("vlan.vid" in row["match"] for row in site.rows("ACL")) == ("vlan-passthru" in config(site))
        return "vlan-passthru" in config(site)

    assert not is_trunk(**SITE, network_nics=[TV, PLAIN])
    before, undo = site.dump(), {"backup": True, "backup_dir": str(tmp_path)}
    change = site.document(network_nics=[FIREWALL], owner="other", **undo)
    assert is_trunk() and not is_trunk(rollback=change["backup_file"], backup_dir=str(tmp_path))
    assert not is_trunk(network_nics=[PLAIN]) and site.dump() == before
    assert is_trunk(network_nics=[FIREWALL]) and not is_trunk(uplinks=[UPLINK]) and is_trunk(uplinks=[TRUNK])
    assert is_trunk(network_nics=[{**FIREWALL, "state": "absent"}, {**FIREWALL, "instance": "next"}])
    nbctl(site, "remove Logical_Switch overlay-lan-fw-ls-int other_config vlan-passthru")
    assert pending(site) == (["Logical_Switch"], [])
    assert not is_trunk(network_nics=[{**FIREWALL, "instance": "next"}], state="absent")

    assert is_trunk(network_nics=[FIREWALL])
    nbctl(site, "lsp-del overlay-lan-fw-instance-fw-eth0")
    assert not is_trunk(networks=[OWN], network_nics=[PLAIN])
    assert not is_trunk(uplinks=[{**UPLINK, "vlan_tagged": ["1"]}], network_nics=[FIREWALL])
    assert not is_trunk(uplinks=[{**UPLINK, "vlan": 5, "vlan_tagged": ["1"]}], network_nics=[FIREWALL])

    nbctl(site, "set Logical_Switch overlay-lan-fw-ls-int other_config:vlan-passthru=true other_config:fdb_age_threshold=600")
    site.document(**SITE, network_nics=[PLAIN])
    site.document(uplinks=[UPLINK], network_nics=[FIREWALL])
    assert config(site) == {"vlan-passthru": "true", "fdb_age_threshold": "600"}
    site.document(**SITE, state="absent", force=True)
    assert not any(site.dump().values())


def test_addresses_are_unique_on_the_uplink(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    shared = {"shared_addresses": ["198.18.1.50"]}
    site.document(**SITE, network_nics=[{**TV, **shared}])
    for option, value in (("hwaddr", TV["hwaddr"]), ("ipv4_address", TV["ipv4_address"]), ("ipv4_address", "198.18.1.50")):
        assert fault(site, network_nics=[{**FIREWALL, option: value}]).path == f"network_nics[0].{option}"
    assert fault(site, network_nics=[{**FIREWALL, "shared_addresses": [TV["ipv4_address"]]}]).path == "network_nics[0].shared_addresses[0]"
    assert fault(site, network_nics=[{**FIREWALL, "port_security": True}]).path == "network_nics[0].port_security"
    with monkeypatch.context() as patch:
        patch.setattr(read, "stable_mac", lambda _seed: TV["hwaddr"])
        assert site.document(network_nics=[{**FIREWALL, **shared}])["network_nics"][0]["hwaddr"] != TV["hwaddr"]
    # The playbooks delete a TAP's former port only after they have attached the new one.
    site.document(uplinks=[], networks=[{**OWN, "name": "lan-tv"}], network_nics=[{**TV, "network": "lan-tv"}])


@pytest.mark.each_release
def test_an_upgrade_of_ovn_adds_the_settings_that_it_supports(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    nics = [{**FIREWALL, "migrate_to": "hv1"}]
    with monkeypatch.context() as patch:
        patch.setattr(recollection, "is_older", lambda *_arguments: True)
        assert "destroy FDB" in str(site.document(**SITE, network_nics=nics)["warnings"])
        assert "Before OVN" not in str(site.document(**SITE, network_nics=nics).get("warnings")) and not site.meters()
    assert not site.document(refresh=True).get("warnings") and pending(site) == ([], [])


def test_the_warning_about_vlan_1_follows_the_nic_and_the_uplink(site: Site) -> None:
    def warns(**task: object) -> bool:
        return "get VLAN 1" in str(site.document(**{"uplinks": [], **task}).get("warnings"))

    uplink = {**UPLINK, "vlan_tagged": ["1-3"]}
    assert not warns(**{**SITE, "uplinks": [{**uplink, "vlan": 5}]}, network_nics=[PLAIN])
    assert warns(network_nics=[FIREWALL])
    assert not warns(uplinks=[uplink])
    assert warns(uplinks=[{**uplink, "vlan": 5}])


def test_a_vlan_that_is_both_tagged_and_untagged_causes_a_warning(site: Site) -> None:
    assert "VLAN 10" in str(site.document(**{**SITE, "uplinks": [{**TRUNK, "vlan": 10}]}, network_nics=[FIREWALL])["warnings"])
    assert "VLAN 10" not in str(site.document(uplinks=[{**TRUNK, "vlan": 10, "vlan_tagged": ["5-20"]}]).get("warnings"))


def test_a_change_warns_if_no_nic_gets_the_tagged_vlans(site: Site) -> None:
    def warns(**task: object) -> bool:
        return NO_TRUNK in str(site.document(**{"uplinks": [], **task}).get("warnings"))

    routed = {"name": "net1", "network": "UPLINK", "ipv4_address": "10.1.0.1/24", "ipv4_nat": False, "ipv6_address": "none"}
    assert not warns(**SITE)
    assert not warns(networks=[routed], network_nics=[{"network": "net1", "instance": "web"}])
    assert warns(network_nics=[{"network": "net1", "instance": "web", "security_promiscuous": True, "port_security": False}])
    assert warns(network_nics=[PLAIN])
    assert not warns(**SITE, network_nics=[PLAIN])
    assert not warns(uplinks=[UPLINK], network_nics=[TV])
    assert warns(uplinks=[TRUNK])
    assert not warns(network_nics=[FIREWALL])
    assert warns(network_nics=[PLAIN])


def test_vlans_on_a_network_or_nic_lead_to_the_trunk(site: Site) -> None:
    site.document(**SITE)
    assert TRUNK_REMEDY in fault(site, networks=[{**OWN, "vlan_tagged": ["10"]}]).message
    for options in ({"vlan.tagged": "10,20"}, {"vlan": 10, "nested": "eth1"}):
        with pytest.raises(InvalidInput) as raised:
            site.document(network_nics=[{**FIREWALL, **options}])
        assert TRUNK_REMEDY in str(raised.value)


def test_warnings(site: Site) -> None:
    def warnings(**task: object) -> str:
        return str(site.document(check=True, **task).get("warnings"))

    site.document(**SITE, network_nics=[{**TV, "security_acls": ["rude"]}, PLAIN])
    assert "RARP" not in warnings(network_nics=[{**PLAIN, "migrate_to": "hv1"}])
    assert "RARP" in warnings(network_nics=[{**PLAIN, "migrate_to": "hv1", "port_security": True}])
    for source, warns in ((["rude"], True), (["rude", TV["ipv4_address"]], False), (["web"], False)):
        assert ("the NICs of lan," in warnings(network_acls=[{"name": "web", "ingress": [{**ALLOW, "source": source}]}])) == warns
    for number, warns in ((34, False), (35, True)):
        networks = [{**OWN, "name": f"vm{each}"} for each in range(number)]
        nics = [{"network": each["name"], "instance": each["name"], "requested_chassis": f"{each['name']},hv7"} for each in networks]
        assert (f"{number} NICs on hv7" in warnings(uplinks=[], networks=networks, network_nics=nics)) == warns


@pytest.mark.parametrize("feature", FEATURES[1:])
def test_status_requires_the_uplink_where_an_instance_can_migrate(site: Site, feature: dict) -> None:
    site.document(**SITE, network_nics=[{**PLAIN, **feature}])
    assert "hv1" in required_uplinks(networks_info.run_networks_info(site._params(networks_info.ARGUMENTS, {}), False))
