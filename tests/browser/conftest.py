# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A page of Chromium's, in which no script may fail, and nothing may be fetched from the network."""

from __future__ import annotations

import shutil

import pytest
from playwright.sync_api import sync_playwright

from ..unit.reach import conftest as reach

site = reach.site


@pytest.fixture(scope="session")
def browser():
    with sync_playwright() as playwright:
        yield playwright.chromium.launch(executable_path=shutil.which("chromium"))


@pytest.fixture
def page(browser):
    wrong: list = []
    with browser.new_page(offline=True) as opened:
        opened.on("pageerror", lambda error: wrong.append(error.message))
        opened.on("request", lambda request: request.url.startswith("http") and wrong.append(request.url))
        yield opened
    assert not wrong
