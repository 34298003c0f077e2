# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Graphs show the whole site, whatever its size and names."""

from __future__ import annotations

import html
import json
import re
from xml.etree import ElementTree

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.picture.mermaid import mermaid
from ansible_collections.overlay.ovn.plugins.module_utils.picture.svg import svg
from ansible_collections.overlay.ovn.plugins.module_utils.tasks import networks, topology_graph
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports import inventory_view

UPLINK = {"name": "UPLINK", "ipv4_gateway": "198.18.1.1/24", "ipv4_ovn_ranges": ["198.18.1.100-198.18.1.109"]}
SITE = {
    "uplinks": [UPLINK],
    "networks": [
        {"name": name, "network": "UPLINK", "ipv4_address": f"10.10.{number}.1/24", "ipv4_nat": True, "ipv6_address": "none"}
        for number, name in enumerate(("front", "back"))
    ]
    + [{"name": "quiet", "network": "none", "ipv4_address": "10.10.9.1/24"}],
    "network_peers": [{"network": "front", "target_network": "back"}],
    "network_nics": [{"network": "front", "instance": f"c{number}", "ipv4_address": f"10.10.0.{number + 10}"} for number in range(15)],
}
SPITEFUL = '</script><b>"&'


@pytest.fixture
def draw(northbound):
    def run(task, **options) -> dict:
        defaults = {name: spec.get("default") for name, spec in task[0].items()}
        return task[1]({**defaults, "nb_connection": [northbound.endpoint], "timeout": 10, "wait_timeout": 5, **options}, False)

    run((networks.ARGUMENTS, networks.run_networks), **SITE)
    session = northbound.session()
    session.commit(
        [
            {"op": "insert", "table": "Logical_Switch", "row": {"name": SPITEFUL, "ports": ["named-uuid", "port"]}},
            {"op": "insert", "table": "Logical_Switch_Port", "uuid-name": "port", "row": {"name": SPITEFUL}},
        ]
    )
    session.close()
    return lambda form, **options: run((topology_graph.ARGUMENTS, topology_graph.run_topology_graph), format=form, **options)["graph"]


def test_an_image_shows_all_networks_and_collapses_long_lists(draw):
    texts = [each.text for each in ElementTree.fromstring(draw("svg")).iter("{http://www.w3.org/2000/svg}text")]
    assert {"uplink UPLINK", "front", "back", "quiet", "10.10.0.1/24", "c0 eth0", "peered with overlay-back-lr", SPITEFUL} <= set(texts)
    assert "and 3 more" in texts and "c9 eth0" not in texts


@pytest.mark.parametrize("count", [2, 7], ids=["another section", "another row"])
def test_each_peering_is_a_line_between_its_routers(count):
    inner = [{"name": f"n{number}"} for number in range(1, count)]
    peers = [{"network": "n0", "target_network": each["name"]} for each in inner]
    view = inventory_view.logical({"ovn_networks": [{"name": "n0", "network": "UPLINK"}, *inner], "ovn_network_peers": peers})
    image = ElementTree.fromstring(svg(view))
    frames = {each.get("data-key"): each.find("{*}rect").attrib for each in image.findall("{*}g")}

    def box_at(x: str, y: str) -> str:
        return next(key for key, at in frames.items() if at["y"] == y and 0 < float(x) - float(at["x"]) < float(at["width"]))

    ends = [re.fullmatch(r"M(\S+) (\d+)V.*H(\d+)V(\d+)", line.get("d")) for line in image.findall("{*}path[@class='peer']")]
    assert [(box_at(end[1], end[2]), box_at(end[3], end[4])) for end in ends] == list(view.links) and len(ends) == len(peers)


def test_a_page_contains_everything_and_names_cannot_end_its_script(draw):
    page = draw("html")
    boxes = json.loads(re.search(r'id="boxes">(.*?)</script>', page)[1])
    assert len(boxes["network front"]["entries"]) == 15 and f"network {SPITEFUL}" in boxes
    assert page.count("</script>") == 2 and html.escape(SPITEFUL) in page


def test_a_flowchart_connects_related_nodes(draw):
    lines = draw("mermaid").splitlines()
    names = {line.split('["')[1].split("<br>")[0].rstrip('"]'): line.split("[")[0].strip() for line in lines if '["' in line}
    assert lines[0] == "flowchart TB" and f"  {names['overlay-front-lr']} --- {names['front']}" in lines
    assert f"  {names['overlay-back-lr']} -.- {names['overlay-front-lr']}" in lines
    assert not [line for line in lines if "<b>" in line]


def test_an_inventory_has_the_routers_peers_and_networks_of_its_database(draw):
    def shape(chart: str) -> set[tuple[str, ...]]:
        titles = dict(re.findall(r'^ *(\w+)[\[(]+"(.*?)(?:<br>|")', chart, re.MULTILINE))
        return {(titles[one], line, titles[other]) for one, line, other in re.findall(r"(\w+) (---|-\.-) (\w+)", chart)}

    gone = {"name": "old", "network": "UPLINK", "state": "absent"}
    meant = mermaid(inventory_view.logical({"ovn_networks": [*SITE["networks"], gone], "ovn_network_peers": SITE["network_peers"]}))
    assert shape(meant) == shape(draw("mermaid")) and len(shape(meant)) == 6


@pytest.mark.parametrize(("option", "value"), [("view", "physical"), ("expectations", [{"from": ["c0"], "to": ["c1"], "reachable": True}])])
def test_views_that_need_the_southbound_database_are_rejected_without_it(draw, option, value):
    with pytest.raises(InvalidInput, match=f"{option}: .*sb_connection"):
        draw("html", **{option: value})
