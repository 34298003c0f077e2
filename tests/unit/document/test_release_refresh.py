# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The option refresh of the networks module follows an upgrade or rollback of OVN, and changes nothing else."""

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.document import recollection

from .conftest import WHOLE, network

PROBED = {**WHOLE, "network_load_balancers": [{**WHOLE["network_load_balancers"][0], "healthcheck": True}]}


def run_release(site, release):
    site.write(
        [
            {
                "op": "update",
                "table": "NB_Global",
                "where": [],
                "row": {"options": ["map", [["northd_internal_version", f"{release}-20.0.0-70.0"]]]},
            }
        ]
    )


def sources(site):
    return {
        value.rpartition(":")[2]
        for row in site.rows("Load_Balancer")["Load_Balancer"].values()
        for value in row["ip_port_mappings"].values()
    }


@pytest.mark.parametrize(("l3only", "former"), [(False, {"10.10.2.254"}), (True, set())])
def test_health_checks_follow_an_upgrade_and_a_rollback(site, l3only, former):
    resources = {
        **PROBED,
        "networks": [WHOLE["networks"][0], network("net2", 2, ipv4_l3only=l3only, chassis=["h1", "h2"])],
        "origin": "inventory",
    }
    run_release(site, "25.03.0")
    site.apply(resources)
    for release, expected in (("26.03.0", {"10.10.2.1"}), ("25.03.0", former)):
        run_release(site, release)
        assert not site.apply({}, refresh=True, owner="other")["changed"]
        results = [site.apply({}, check, refresh=True) for check in (True, False, False)]
        assert [each["changed"] for each in results] == [True, True, False], results
        assert sources(site) == expected and not site.apply(resources)["changed"]


def with_subnet(address, resources=None):
    return {**(resources or PROBED), "networks": [WHOLE["networks"][0], {**WHOLE["networks"][1], "ipv4_address": address}]}


def test_health_checks_keep_their_source_while_the_subnet_contains_it(site):
    run_release(site, "25.03.0")
    site.apply(PROBED)
    grown = with_subnet("10.10.2.1/23")
    site.apply({"networks": grown["networks"]})
    assert sources(site) == {"10.10.2.254"} and not site.apply(grown)["changed"]
    assert not site.apply({"network_nics": WHOLE["network_nics"]})["changed"]
    for release, expected in (("26.03.0", {"10.10.2.1"}), ("25.03.0", {"10.10.3.254"})):
        run_release(site, release)
        assert "warnings" not in site.apply({}, refresh=True) and sources(site) == expected


@pytest.mark.parametrize("northd", ["24.03.2", "25.03.0", "25.09.5"])
def test_a_subnet_shrinks_only_without_health_checks(site, northd):
    run_release(site, northd)
    site.apply(with_subnet("10.10.2.1/23"))
    with pytest.raises(InvalidInput) as error:
        site.apply(PROBED)
    assert [each.path for each in error.value.faults] == ["networks[1].ipv4_address"]
    site.apply(WHOLE)
    site.apply(PROBED)
    assert sources(site) == {"10.10.2.254"}


def standby_filters(site):
    """Return the table of each row that filters a standby gateway's packets for net1."""
    start = '!is_chassis_resident("cr-overlay-net1-'
    return [table for table in ("ACL", "QoS") for row in site.rows(table).get(table, {}).values() if row["match"].startswith(start)]


@pytest.mark.parametrize("shared", [False, True])
def test_the_filters_for_standby_gateways_follow_the_release(site, shared):
    """The chassis can have any point release of the branch of ovn-northd."""
    both = ["ACL", "ACL", "QoS"]
    releases = {"23.03.1": [], "24.03.5": both, "24.03.9": both, "26.03.0": [], "25.03.0": both, "25.09.5": both}
    resources = {**WHOLE, "uplinks": [{**each, "shared_switch": shared} for each in WHOLE["uplinks"]]}
    site.apply(resources)
    for release, expected in releases.items():
        run_release(site, release)
        assert "warnings" not in site.apply({}, refresh=True)
        assert standby_filters(site) == expected and not site.apply(resources)["changed"]
    site.apply({"uplinks": [{**each, "shared_switch": not shared} for each in WHOLE["uplinks"]]})
    assert standby_filters(site) == both
    site.apply({"uplinks": resources["uplinks"]})
    site.apply({kind: resources[kind] for kind in reversed(resources) if kind != "uplinks"}, state="absent")
    assert not standby_filters(site)


def test_the_filter_for_dns_answers_follows_a_rollback_and_an_upgrade(site, monkeypatch):
    def filters():
        rows = site.rows("QoS")["QoS"].values()
        return {"mark" if row["action"] else row["priority"] for row in rows if row["match"].startswith("flags.loopback")}

    site.apply(WHOLE)
    before = filters()
    with monkeypatch.context() as patch:
        patch.setattr(recollection, "is_older", lambda _schema, release: release == "24.03")
        assert "warnings" not in site.apply({}, refresh=True)
        assert filters() == {32766, 32767} and not site.apply(WHOLE)["changed"]
        site.apply({"network_peers": WHOLE["network_peers"]}, state="absent")
        assert filters() == {32766}
        site.apply(WHOLE)
    assert "warnings" not in site.apply({}, refresh=True)
    assert filters() == before


def test_options_that_became_available_are_set(site, monkeypatch):
    resources = {
        **WHOLE,
        "networks": [*WHOLE["networks"], {"name": "alone", "ipv6_address": "none"}],
        "network_nics": [*WHOLE["network_nics"], {"network": "alone", "instance": "c9"}],
    }
    with monkeypatch.context() as patch:
        patch.setattr(recollection, "is_older", lambda *_arguments: True)
        site.apply(resources)
    assert site.apply({}, refresh=True)["changed"] and not site.apply(resources)["changed"]


def test_a_manual_change_is_not_reverted(site):
    run_release(site, "25.03.0")
    site.apply(PROBED)
    site.write([{"op": "update", "table": "NAT", "where": [["logical_ip", "==", "10.10.1.0/24"]], "row": {"external_ip": "198.18.1.77"}}])
    before = site.rows()
    assert "warnings" not in site.apply({}, refresh=True)
    run_release(site, "26.03.0")
    assert "NAT" in site.apply({}, refresh=True)["warnings"][0] and site.rows() == before


def test_a_manual_change_in_a_row_that_needs_adapting_is_not_reverted(site):
    key = "198.18.1.77:1"
    run_release(site, "25.03.0")
    site.apply(PROBED)
    probed = [["ip_port_mappings", "!=", ["map", []]]]
    site.write([{"op": "mutate", "table": "Load_Balancer", "where": probed, "mutations": [["vips", "insert", ["map", [[key, ""]]]]]}])
    run_release(site, "26.03.0")
    site.apply({}, refresh=True)
    assert any(key in row["vips"] for row in site.rows("Load_Balancer")["Load_Balancer"].values())


def test_resources_are_rejected(site):
    with pytest.raises(InvalidInput) as error:
        site.apply(WHOLE, refresh=True)
    assert [each.path for each in error.value.faults] == ["refresh"]
