# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A reader gets from the first page to a guide and to a module, and sees its options."""

from __future__ import annotations

import os
from pathlib import Path


def test_links_lead_to_a_guide_and_on_to_a_module(page):
    page.goto(f"file://{os.environ['OVN_TEST_DOCS']}/index.html")
    text = page.get_by_role("main")
    text.get_by_role("link", name="Verify reachability").first.click()
    page.wait_for_url("**/guide_reachability.html")
    text.get_by_role("link", name="overlay.ovn.reachability").first.click()
    page.wait_for_url("**/reachability_module.html*")
    assert text.get_by_role("cell", name="ignore_down").first.is_visible()


def visit(page, name):
    page.goto(f"file://{os.environ['OVN_TEST_DOCS']}/{name}.html")


def test_the_sidebar_is_grouped_and_has_the_release_notes(page):
    visit(page, "index")
    menu = page.locator(".wy-menu-vertical")
    captions = [
        "Tutorials",
        "Networks",
        "Workloads",
        "Availability",
        "Integrations",
        "Operation",
        "Explanation",
        "Reference",
        "Contributing",
    ]
    assert menu.locator(".caption-text").all_text_contents() == captions
    for name, heading in (("Porting guide", "Release 0.4.0"), ("Changelog", "v0.4.0")):
        menu.get_by_role("link", name=name).first.click()
        page.get_by_role("heading", name=heading).wait_for()


def test_internal_plugins_and_entry_points_are_hidden(page):
    pages = {path.stem for path in Path(os.environ["OVN_TEST_DOCS"]).glob("*.html")}
    assert "port_name_filter" in pages and not pages & {"_plan_module", "_bool_filter", "common_role"}
    visit(page, "network_role")
    assert page.locator("h2 code").all_text_contents() == ["main", "evacuate", "return_to_service", "validate"]


def test_a_phone_shows_the_drawings_and_tables_without_scrolling_sideways(page):
    page.set_viewport_size({"width": 390, "height": 800})
    visit(page, "docsite/guide_layouts")
    text = page.get_by_role("main")
    assert text.locator("img").evaluate_all("all => all.length > 0 && all.every(each => each.naturalWidth > 0)")
    assert text.locator("img, table").evaluate_all("all => all.every(each => each.getBoundingClientRect().right <= 390)")
