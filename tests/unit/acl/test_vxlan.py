# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Why ACLs are rejected over VXLAN, with packets between two chassis."""

from __future__ import annotations

import pytest

from ...support.fabric import Fabric
from ...support.frames import SYN
from ...support.tenants import network, nic, syn
from .conftest import ALLOW, Site


@pytest.mark.parametrize(("second", "tunnel"), [("vxlan,geneve", "geneve"), ("vxlan", "vxlan")])
def test_a_rule_that_selects_the_sender_needs_geneve_between_hosts(site: Site, fabric: Fabric, second: str, tunnel: str) -> None:
    client, remote, local = nics = [nic("a1", 10, "client"), nic("a1", 11, "server"), nic("a1", 12, "server")]
    drop = {"action": "drop", "protocol": "tcp", "destination_port": "8080", "source": ["client"]}
    site.document(
        networks=[network("a1")],
        network_nics=nics,
        network_acls=[{"name": "client", "egress": [ALLOW]}, {"name": "server", "ingress": [ALLOW, drop]}],
    )
    fabric.set_encapsulation("vxlan,geneve", second, tunnel)
    fabric.attach(nics)
    to_local, to_remote, allowed = (
        fabric.connect(client["instance"], syn(client, server, 4, port)) for server, port in ((local, 8080), (remote, 8080), (remote, 80))
    )
    # The allowed packet was sent last, so the others have arrived or were dropped.
    assert fabric.wait(lambda: fabric.seen(allowed, SYN))
    assert not fabric.seen(to_local, SYN)
    assert bool(fabric.seen(to_remote, SYN)) == (tunnel == "vxlan")
