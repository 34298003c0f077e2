# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A pytest plugin that writes the collected tests, with their markers, to the JSON file in OVN_TEST_LIST."""

from __future__ import annotations

import json
import os
from pathlib import Path

import pytest


def pytest_collection_finish(session: pytest.Session) -> None:
    tests = [
        {"id": item.nodeid, "markers": [mark.name for mark in item.iter_markers()], "skipped": _is_skipped(item)} for item in session.items
    ]
    Path(os.environ["OVN_TEST_LIST"]).write_text(json.dumps(tests))


def _is_skipped(item: pytest.Item) -> bool:
    return any(mark.name == "skip" or (mark.name == "skipif" and mark.args[0]) for mark in item.iter_markers())
