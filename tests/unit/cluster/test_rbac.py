# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""cluster_info reports the features that the RBAC permissions of a real ovn-northd block."""

from __future__ import annotations

import subprocess

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.cluster.places import Places
from ansible_collections.overlay.ovn.plugins.module_utils.cluster.rbac import rbac_findings

from ...support.northd import Northd
from ...support.servers import Server


@pytest.mark.each_release
def test_blocked_bfd_sessions_and_route_learning_are_reported(short_path, schema_root, request):
    northbound = Server(short_path, schema_root, "OVN_Northbound")
    request.addfinalizer(northbound.stop)
    northd = Northd(northbound, short_path, schema_root)
    request.addfinalizer(northd.stop)
    places = [Places(each.database, each.file, each.socket, each.socket, each.file, 10) for each in (northbound, northd.southbound)]

    def nbctl(command: str) -> None:
        subprocess.run(["ovn-nbctl", f"--db={northbound.endpoint}", "--wait=sb", *command.split()], check=True)

    def sbctl(command: str) -> str:
        return subprocess.check_output(["ovn-sbctl", f"--db={northd.southbound.endpoint}", *command.split()], text=True)

    nbctl("lr-add edge -- lrp-add edge out 02:00:00:00:00:01 198.18.1.2/24 -- lrp-set-gateway-chassis out gw1")
    assert not list(rbac_findings(*places))

    tables = places[1].call("get_schema")["tables"]
    restricts_bfd = "chassis_name" in tables["BFD"]["columns"]
    nbctl("--bfd lr-route-add edge 0.0.0.0/0 198.18.1.1 out")
    nbctl("sync")
    assert ["198.18.1.1 on out" in each and "ovn_rbac" in each for each in rbac_findings(*places)] == [True] * restricts_bfd
    if restricts_bfd:
        sbctl("chassis-add gw1 geneve 198.18.0.11 -- lsp-bind cr-out gw1")
        sbctl(f"set BFD {sbctl('--bare --columns=_uuid list BFD')} chassis_name=gw1")
        assert not list(rbac_findings(*places))

    nbctl("set Logical_Router edge options:dynamic-routing=true")
    blocks_learning = "Learned_Route" in tables and "Learned_Route" not in sbctl("list RBAC_Permission")
    assert ["edge" in each and "ovn_rbac" in each for each in rbac_findings(*places)] == [True] * blocks_learning
