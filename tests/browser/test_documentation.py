# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A reader gets from the first page to a guide and to a module, and sees its options."""

from __future__ import annotations

import os


def test_links_lead_to_a_guide_and_on_to_a_module(page):
    page.goto(f"file://{os.environ['OVN_TEST_DOCS']}/index.html")
    text = page.get_by_role("main")
    text.get_by_role("link", name="Verify reachability").first.click()
    page.wait_for_url("**/guide_reachability.html")
    text.get_by_role("link", name="overlay.ovn.reachability").first.click()
    page.wait_for_url("**/reachability_module.html*")
    assert text.get_by_role("cell", name="ignore_down").first.is_visible()
