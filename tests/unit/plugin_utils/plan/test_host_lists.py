# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""An instance with a list in host: validation, changes of the list, deletion, evacuation and status."""

from __future__ import annotations

from contextlib import nullcontext

import pytest

pytest.importorskip("ansible.cli")

from ansible_collections.overlay.ovn.plugins.module_utils.inventory import nics
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context, PlanError
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.role_input import resource_list
from ansible_collections.overlay.ovn.plugins.plugin_utils.lab.substitutes import as_namespace
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan.maintenance import require_no_instances
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.inventory_view import physical

from ....support.example import example_variables
from ....support.planning import SurveyedSite
from ....support.status import InspectedSite
from ....support.validation import errors

HOSTS = {"a": "A", "b": "B", "c": "C"}
NETWORKS = [{"name": "net1"}, {"name": "net2"}]
PORT = "overlay-net1-instance-vm-eth0"
NIC = {"network": "net1", "type": "link", "host_name": "tap-vm", "hwaddr": "52:54:00:00:00:0a"}


def machine(hosts, **nic):
    return {"name": "vm", "host": list(hosts), "nics": [{**NIC, **nic}]}


def stored(chassis):
    return {"document": {"network_nics": [{"network": "net1", "instance": "vm", "requested_chassis": ",".join(chassis)}]}}


@pytest.mark.parametrize(("given", "canonical"), [(" a ", "a"), (7, "7"), (["a"], "a"), (["b", " a", "b", 7], ["b", "a", "7"])])
def test_canonical_form(given, canonical):
    (instance,), faults = resource_list([{**machine(""), "host": given}], "ovn_instances")
    assert (instance["host"], faults) == (canonical, [])


@pytest.mark.parametrize(
    ("options", "nic", "path"),
    [
        ({}, {}, None),
        ({"host": []}, {}, "[].host"),
        ({"host": ["host1", ["host2"]]}, {}, "[].host[1]"),
        ({"host": ["host1", "typo"]}, {}, ""),
        ({"migrate_to": "host3"}, {}, "[].migrate_to"),
        ({}, {"type": "tap"}, "[].nics[0].type"),
        ({}, {"type": "docker"}, "[].nics[0].type"),
        ({}, {"hwaddr": None}, "[].nics[0].hwaddr"),
        ({}, {"name": "eth1", "nested": "eth0", "vlan": 5}, "[].nics[0].nested"),
    ],
)
def test_validation(options, nic, path):
    variables = example_variables()
    variables["ovn_instances"].insert(0, {**machine(["host1", "host2"], network=variables["ovn_networks"][0]["name"], **nic), **options})
    assert set(errors(variables)) == (set() if path is None else {"ovn_instances" + path.replace("[]", "[0]")})


@pytest.mark.parametrize(
    ("before", "desired", "runs_on", "reached", "after", "detached"),
    [
        ("a", "ab", "a", "abc", "ab", ""),
        ("abc", "abc", "c", "b", "abc", ""),
        ("ab", "ba", "a", "abc", "ba", ""),
        ("ab", "abc", "b", "bc", "abc", ""),
        ("abc", "bc", "c", "abc", "bc", "a"),
        ("abc", "b", "b", "abc", "b", "ac"),
        ("abc", "bc", "c", "bc", "bc", ""),
        ("zab", "ab", "", "ab", "ab", ""),
        # The rest are refused.
        ("abc", "a", "c", "abc", "abc", ""),
        ("abc", "ab", "c", "b", "abc", ""),
        ("a", "bc", "a", "abc", "a", ""),
    ],
)
def test_changes_of_the_list(before, desired, runs_on, reached, after, detached):
    every, places = (
        nics.instance_nics([machine(desired)], NETWORKS, HOSTS, None, stored(before.upper())),
        nics.nic_places(stored(before.upper()), NETWORKS),
    )
    assert set(nics.nics_to_attach(every, [{"lsp": PORT, "hwaddr": "", "mtu": 1442}], False)) == set(desired)
    assert set(nics.hosts_of_nics(every, places, [{"host": host, "system_id": name} for host, name in HOSTS.items()])) == {
        *before,
        *desired,
    } - {"z"}
    results = {
        host: {
            "chassis": HOSTS[host],
            "others": [PORT] * (host in before and host not in desired),
            "open" if host in desired else "busy": [PORT] * (host in runs_on),
        }
        for host in reached
    }
    moves = nics.nics_that_moved(every, results, places, ["Z"])
    (port,) = moves["moving"] or nics.nic_ports(every, places, reached, reached, False)
    assert (port["requested_chassis"], port.get("migrate_to")) == (",".join(after.upper()), None)
    assert "".join(host for host, gone in moves["hosts"].items() if gone) == detached
    assert bool(moves.get("blocked") or any(moves["busy"].values())) == (after != desired)


@pytest.mark.parametrize(("before", "desired"), [("ABC", "abc"), ("ZABC", "b"), ("A", "bc")])
def test_deletion_covers_every_host(before, desired):
    every = nics.instance_nics([machine(desired)], NETWORKS, HOSTS, "absent", stored(before))
    assert {host for host, half in nics.host_halves(every).items() if half["absent"]} == set("abc")
    assert not nics.nic_ports(every, {}, HOSTS, "ab", False)
    assert [each["requested_chassis"] for each in nics.nic_ports(every, {}, HOSTS, HOSTS, False)] == [",".join(before)]


def test_a_new_network_replaces_the_port_on_every_host():
    every = nics.instance_nics([machine("ab", network="net2")], NETWORKS, HOSTS, None, stored("AB"))
    (old,) = nics.nics_left(every, NETWORKS, HOSTS, stored("AB"))
    assert (old["lsp"], old["state"], old["hosts"], old["chassis"]) == (PORT, "absent", ["a", "b"], "A,B")


@pytest.mark.parametrize(("host", "mode", "is_refused"), [("h0", "keep", False), ("h1", "keep", True), ("h1", "stop", False)])
def test_evacuation_uses_the_bindings(host, mode, is_refused):
    site = SurveyedSite()
    site.variables.update(ovn_hosts=host, ovn_evacuate_nics=mode)
    info = {**stored(["h0", "h1"]), "nics": [{"instance": "vm", "bindings": ["h1"]}]}
    with pytest.raises(PlanError, match="vm") if is_refused else nullcontext():
        require_no_instances(Context(site.site(), lambda _name, _arguments: info))


@pytest.mark.parametrize(
    ("bindings", "requested", "prepared", "expected"),
    [
        ("h1", "h0 h1", "h0 h1", []),
        ("h0 h1", "h0 h1", "h0 h1", ["nic-multiple-hosts"]),
        ("", "h0 h1", "h0 h1", ["nic-down"]),
        ("h1", "h0 h1", "h1", ["migration-unprepared"]),
        ("h1", "h1 h2", "h0 h1", ["migration-unprepared"]),
        ("h2", "h0 h1 h2", "h0 h1 h2", ["port-binding"]),
    ],
)
def test_status(bindings, requested, prepared, expected):
    class Listed(InspectedSite):
        def _networks_info(self, host, arguments):
            info = super()._networks_info(host, arguments)
            info["nics"][0].update(
                up=bool(bindings), chassis=bindings[:2] or None, bindings=bindings.split(), requested_chassis=requested.split()
            )
            return info

        def _survey(self, host, arguments):
            result = super()._survey(host, arguments)
            if host in prepared:
                result["checks"][0]["result"]["forwarding"]["ports"] = {
                    PORT: [{"name": "tap-vm", "exists": host in bindings, "managed": True}]
                }
            return result

    site = Listed(3, 0, 2)
    site.variables["ovn_instances"] = [machine(["h0", "h1"], ipv4_address="10.0.1.9")]
    assert [each["id"] for each in site.status()["findings"]] == expected


def test_the_graph_shows_every_host_and_the_lab_uses_the_first():
    (section,) = physical({"ovn_instances": [machine("cb")]}, HOSTS, ()).sections
    assert [len(group.boxes[0].entries) for group in section.groups] == [0, 1, 1]
    assert as_namespace(machine("cb"))["host"] == "c"
