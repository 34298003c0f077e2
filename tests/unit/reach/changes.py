# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Changes to the site in conftest.py, for simulations and graphs."""

from __future__ import annotations

from .conftest import SITE

CLOSED = {"network_acls": [{"name": "web", "ingress": [{"action": "allow", "protocol": "tcp", "destination_port": "80"}]}]}
MIXED = {
    **CLOSED,
    "networks": [{**SITE["networks"][2], "bridge_mtu": 1300}, {"name": "empty", "state": "absent"}],
    "network_nics": [
        {"network": "back", "instance": "db2", "ipv4_address": "10.10.2.11"},
        {"network": "front", "instance": "c3", "state": "absent"},
    ],
    "network_load_balancers": [{**SITE["network_load_balancers"][0], "state": "absent"}],
}
