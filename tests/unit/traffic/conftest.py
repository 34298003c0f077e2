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
