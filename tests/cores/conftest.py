# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

import pytest

from ..support.cloud import Cloud


@pytest.fixture
def cloud(tmp_path_factory, schema_root):
    """Real databases and four simulated chassis, of which only the last differs from the inventory."""
    cloud = Cloud(tmp_path_factory.mktemp("c"), schema_root, hosts=4, instances=4, networks=1)
    try:
        cloud.register_chassis()
        cloud.variables |= {
            "scale_converged": ["central", "h0", "h1", "h2"],
            "ovn_networks": [{"name": "net0", "ipv4_address": "10.10.0.1/16", "ipv6_address": "none"}],
        }
        yield cloud
    finally:
        cloud.stop()
