# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Interaction with the HTML graph: search, expand a box, zoom, highlight an expectation and print."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.tasks.topology_graph import ARGUMENTS, run_topology_graph

from ..support.southbound import write
from ..unit.reach.changes import MIXED
from ..unit.reach.conftest import params

REFUSED = {"from": ["c3"], "to": ["db1"], "port": 5432}
CHASSIS = (
    {"op": "insert", "table": "Encap", "uuid-name": "encap", "row": {"type": "geneve", "ip": "198.18.0.11", "chassis_name": "host1"}},
    {"op": "insert", "table": "Chassis", "row": {"name": "host1", "encaps": ["named-uuid", "encap"]}},
)


@pytest.fixture
def show(site, page):
    def shown(**options) -> None:
        asked = params(ARGUMENTS, nb_connection=[site.northbound.endpoint], sb_connection=[site.southbound.endpoint], **options)
        page.set_content(run_topology_graph(asked, False)["graph"])

    return shown


def lit(page) -> set[str]:
    return set(
        page.locator("[data-key]:visible").evaluate_all(
            "all => all.filter(one => getComputedStyle(one).opacity == 1).map(one => one.dataset.key)"
        )
    )


def colour(element, part: str) -> list[int]:
    """Red, green and blue."""
    return [int(each) for each in element.evaluate(f"one => getComputedStyle(one).{part}")[4:-1].split(",")]


def test_search_finds_a_collapsed_entry_among_a_thousand(site, show, page):
    nics = [
        {"network": "big", "instance": f"n{number}", "ipv4_address": f"10.20.{number // 250}.{number % 250 + 2}"} for number in range(1000)
    ]
    site.networks(networks=[{"name": "big", "network": "none", "ipv4_address": "10.20.0.1/16", "ipv6_address": "none"}], network_nics=nics)
    show()
    page.get_by_label("Search").fill("n777 ")
    assert lit(page) == {"network big"}
    page.get_by_text("and 988 more").click()
    assert "10.20.3.29" in page.locator("dialog tr", has_text="n777 eth0").inner_text()


def test_the_path_of_an_expectation_is_highlighted_with_its_verdict(show, page):
    show(expectations=[{"from": ["nobody"], "to": ["c1"]}, REFUSED])
    everything = lit(page)
    page.get_by_label("Expectations").select_option(index=1)
    assert lit(page) == {"network front", "router overlay-front-lr", "router overlay-back-lr", "network back"}
    assert "ACL db drops" in page.locator("output").inner_text()
    page.get_by_label("Expectations").select_option(index=0)
    assert lit(page) == everything


def test_zoom_host_view_dark_mode_and_printing_work(site, show, page):
    write(site.southbound, *CHASSIS)
    show()
    front = page.locator('[data-key="network front"]')
    width = front.bounding_box()["width"]
    page.get_by_label("Zoom in").click()
    assert front.bounding_box()["width"] > 1.2 * width
    page.get_by_role("button", name="Hosts").click()
    assert lit(page) == {"host host1", "host"}
    page.emulate_media(color_scheme="dark")
    assert max(colour(page.locator("body"), "backgroundColor")) < 64
    page.emulate_media(media="print")
    assert colour(page.locator("body"), "backgroundColor") == [255] * 3 and {"network front", "host host1"} <= lit(page)
    assert front.bounding_box()["width"] == pytest.approx(width), "paper cannot be scrolled"


def test_additions_are_green_and_deletions_are_red(site, page):
    page.set_content(site.networks(check=True, graph="html", **MIXED)["graph"])
    comes, goes = (colour(page.locator("text", has_text=label), "fill") for label in ("+ db2 eth0", "- c3 eth0"))
    assert comes[1] == max(comes) and goes[0] == max(goes) and "1 to add, 2 to change, 3 to destroy" in page.title()
