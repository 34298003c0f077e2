# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The connection settings while a site switches from TCP to TLS."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime import run_state

from ....support.planning import Inventory


@pytest.mark.parametrize(("given", "scheme"), [({}, "tcp"), ({"ovn_northbound_connection": ["ssl:198.18.0.11:6641"]}, "ssl")])
def test_the_credentials_match_the_current_endpoints(given, scheme):
    databases = Inventory({"switching": {"ansible_host": "198.18.0.11"}}, ovn_tls=True, **given).site().db
    run_state.save(databases.detection_key, {"host": "switching", "tls": False})
    assert databases.current.northbound == [f"{scheme}:198.18.0.11:6641"]
    assert bool(databases.current.credentials) == (scheme == "ssl")
