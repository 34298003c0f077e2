# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import os
from contextlib import ExitStack

import pytest

from ..acl.conftest import Site
from .world import World


@pytest.fixture
def world(northbound, fabric):
    if os.geteuid():
        pytest.skip("network namespaces need root")
    with ExitStack() as stack:
        yield World(Site(northbound), fabric, stack)
