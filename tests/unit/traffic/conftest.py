# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

from contextlib import ExitStack

import pytest

from ..acl.conftest import Site
from .world import World


@pytest.fixture
def world(northbound, fabric):
    with ExitStack() as stack:
        yield World(Site(northbound), fabric, stack)


@pytest.fixture(autouse=True)
def _accept_format(monkeypatch):
    """Some tests give a network the format of an earlier release. tests/unit/document/test_format_update.py tests the confirmation."""
    monkeypatch.setenv("OVN_ACCEPT_FORMAT", "9")
