# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Certificates have UTC dates, so their tests run in another time zone."""

import pytest


@pytest.fixture(autouse=True)
def _local_time(eastern_time_zone):
    pass
