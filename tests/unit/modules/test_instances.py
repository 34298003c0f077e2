# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The short way for one instance touches its hosts and no others, and leads to where site.yml leads."""

from __future__ import annotations

import importlib.util

import pytest

from ...support.cloud import Cloud

pytestmark = [pytest.mark.once, pytest.mark.skipif(importlib.util.find_spec("ansible") is None, reason="playbooks are Ansible's")]

# All that the northbound database has of a cloud.
ROWS = ("--tags", "networks")


@pytest.fixture
def cloud(tmp_path_factory, schema_root):
    made = Cloud(tmp_path_factory.mktemp("c"), schema_root, hosts=4, instances=4, networks=1)
    yield made
    made.stop()


def ports(cloud: Cloud) -> dict[str, str | None]:
    """The chassis that each instance's port asks for."""
    rows = cloud.northbound.session().read([{"op": "select", "table": "Logical_Switch_Port", "where": [], "columns": ["name", "options"]}])[0]
    return {row["name"].split("-")[3]: row["options"].get("requested-chassis") for row in rows if "-instance-" in row["name"]}


def networks_of(cloud: Cloud, instance: str) -> set[str]:
    """Where an instance has ports."""
    rows = cloud.northbound.session().read([{"op": "select", "table": "Logical_Switch_Port", "where": [], "columns": ["name"]}])[0]
    return {row["name"].split("-")[1] for row in rows if f"-instance-{instance}-" in row["name"]}


def changed(run) -> int:
    return run.text.count("changed: [") + run.text.count("fatal: [")


def test_one_instance_is_added_moved_and_removed(cloud):
    assert cloud.play("site.yml", *ROWS).status == 0
    new = {"name": "c9", "host": "h1", "nics": [{"network": "net0", "netns": "c9"}]}
    instances = cloud.variables["ovn_instances"]
    instances.append(new)
    instances[0]["state"] = "absent"  # what else there is to do waits
    made = cloud.play("instances.yml", "-e", "ovn_only=c9")
    assert made.status == 0 and made.on("nics") == ["h1"] and ports(cloud)["c9"] == "h1" and "c0" in ports(cloud), made.text
    new["host"] = "h2"
    moved = cloud.play("instances.yml", "-e", "ovn_only=c9")
    assert moved.status == 0 and set(moved.on("nics")) == {"h1", "h2"} and ports(cloud)["c9"] == "h2", moved.text
    del instances[0]["state"]
    assert changed(cloud.play("site.yml", *ROWS)) == 0, "site.yml would have come to the same"
    new["state"] = "absent"
    gone = cloud.play("instances.yml", "-e", "ovn_only=c9")
    assert gone.status == 0 and gone.on("nics") == ["h2"] and "c9" not in ports(cloud), gone.text
    assert changed(cloud.play("site.yml", *ROWS)) == 0


@pytest.mark.long
def test_a_nic_leaves_its_network_when_it_gets_to_another_one(cloud):
    """Not between two runs of a part each: the instance would be cut off for as long."""
    cloud.variables["ovn_networks"].append({"name": "net9", "network": "none", "ipv4_address": "10.99.0.1/24"})
    assert cloud.play("site.yml", *ROWS).status == 0
    cloud.variables["ovn_instances"][0]["nics"][0] = {"network": "net9", "netns": "c0"}
    for arguments, networks in ((ROWS, {"net0", "net9"}), (("--tags", "nics"), {"net9"})):
        run = cloud.play("site.yml", *arguments)
        assert run.status == 0 and networks_of(cloud, "c0") == networks, run.text
    assert changed(cloud.play("site.yml", *ROWS)) == 0


@pytest.mark.long
def test_a_tag_beside_all_leaves_nothing_out(cloud):
    """A job template's own tag and that of who launches it, say."""
    cloud.variables["ovn_networks"].append({"name": "net9", "network": "none", "ipv4_address": "10.99.0.1/24"})
    assert cloud.play("site.yml", *ROWS).status == 0
    cloud.variables["ovn_instances"][0]["nics"][0] = {"network": "net9", "netns": "c0"}
    run = cloud.play("site.yml", "--tags", "all,networks")
    assert run.status == 0 and networks_of(cloud, "c0") == {"net9"}, run.text


@pytest.mark.long
def test_a_network_is_renamed_again_and_back(cloud):
    """Its rows keep their names, and so do the ports in it."""
    assert cloud.play("site.yml", *ROWS).status == 0
    first, before = cloud.variables["ovn_networks"][0], ports(cloud)
    for name, former in (("one", "net0"), ("two", "one"), ("net0", "two"), ("net0", None)):
        first.update({"name": name, "renamed_from": former} if former else {})
        first.pop("renamed_from") if former is None else None
        for each in cloud.variables["ovn_instances"]:
            each["nics"][0]["network"] = name
        run = cloud.play("site.yml", *ROWS)
        assert run.status == 0 and ports(cloud) == before, run.text
    assert changed(run) == 0


@pytest.mark.parametrize("playbook", [("site.yml",), ("instances.yml", "-e", "ovn_only=c3")])
@pytest.mark.long
def test_what_was_on_a_host_that_is_gone_goes(cloud, playbook):
    """The host was decommissioned, and deleted from the inventory."""
    assert cloud.play("site.yml", *ROWS).status == 0 and "c3" in ports(cloud)
    cloud.hosts.remove("h3")
    cloud.variables["ovn_instances"][3]["state"] = "absent"
    gone = cloud.play(*playbook)
    assert gone.status == 0 and "c3" not in ports(cloud) and "c2" in ports(cloud), gone.text
    assert "h3" not in gone.text, "nobody asks it"


@pytest.mark.parametrize(("arguments", "told"), [
    ((), "ovn_only is required"), (("-e", "ovn_only=c1,c77"), "ovn_instances: c77"),
])
def test_instances_that_are_not_known_are_refused(cloud, arguments, told):
    run = cloud.play("instances.yml", *arguments)
    assert run.status != 0 and told in " ".join(run.text.split()) and not run.on("nics")


def test_a_tag_that_selects_nothing_says_so(cloud):
    run = cloud.play("site.yml", "--tags", "nic")
    assert run.status != 0 and "tag nic. This playbook supports the tags central, chassis, uplinks, networks, nics" in " ".join(
        run.text.split())


@pytest.mark.long
def test_each_tag_does_its_part(cloud):
    done = {}
    for tag in ("central", "chassis", "uplinks", "networks", "nics"):
        run = cloud.play("site.yml", "--tags", tag)
        assert run.status == 0, run.text
        done[tag] = {each["module"].rpartition(".")[2] for each in run.modules} & {"chassis", "uplink", "nics"}
        assert ("central" in run.on("_host_config")) == (tag == "central")
        assert bool(ports(cloud)) == (tag in ("networks", "nics")), tag
    assert done == {"central": set(), "chassis": {"chassis"}, "uplinks": {"uplink"}, "networks": set(), "nics": {"nics"}}


@pytest.mark.long
def test_a_host_more_costs_a_run_no_more_than_it_did(cloud):
    """Limit the tasks and modules per unchanged host. Check the effect with "make bench-scale" before you raise a limit."""
    cloud.register_chassis()
    cloud.variables |= {"scale_converged": [*cloud.hosts, *cloud.centrals]}
    assert cloud.play("site.yml").status == 0
    all_of_them, but_one = cloud.play("site.yml"), cloud.play("site.yml", "--limit", "!h3")
    assert all_of_them.status == but_one.status == 0, but_one.text
    assert 0 < all_of_them.turns - but_one.turns <= 7
    assert 0 < len(all_of_them.modules) - len(but_one.modules) <= 2
