# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The interconnect role keeps the peerings and gateways that an incomplete inventory omits."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from ....support.cloud import Cloud
from .conftest import Site, column

# A vars plugin runs in Ansible's main process, so that the workers inherit its change.
SOCKETS_PLUGIN = """
from ansible.plugins.vars import BaseVarsPlugin
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.central import SOCKETS

SOCKETS.update({})


class VarsModule(BaseVarsPlugin):
    def get_vars(self, loader, path, entities):
        return dict()
"""


@pytest.mark.long
def test_only_an_empty_list_prunes_the_peerings(
    peered: list[Site],
    tmp_path_factory: pytest.TempPathFactory,
    schema_root: Path,
    request: pytest.FixtureRequest,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    east, cloud = peered[0], Cloud(tmp_path_factory.mktemp("c"), schema_root, hosts=0, instances=0, networks=0)
    request.addfinalizer(cloud.stop)
    cloud.hosts = ["east1"]
    cloud.variables.update(
        ovn_prune=True,
        ovn_interconnect_site="east",
        ovn_northbound_connection=[east.nb.endpoint],
        ovn_southbound_connection=[east.sb.endpoint],
        ovn_interconnect_northbound_connection=[east.ic_nb.endpoint],
        ovn_interconnect_southbound_connection=[east.ic_sb.endpoint],
    )
    # The role has no public variable for the local sockets of a central host.
    sockets = {"northbound": east.nb.endpoint, "southbound": east.sb.endpoint}
    (plugins := tmp_path_factory.mktemp("vars")).joinpath("sockets.py").write_text(SOCKETS_PLUGIN.format(sockets))
    monkeypatch.setenv("ANSIBLE_VARS_PLUGINS", str(plugins))
    for variables, gateways in (({"ovn_interconnect_peers": [east.entry]}, 2), ({}, 2), ({"ovn_interconnect_peers": []}, 0)):
        run = cloud.play("site.yml", "--tags", "ovn_interconnect", "-e", json.dumps(variables))
        assert run.status == 0 and len({"east1", "east2"}.intersection(column(east.nb, "HA_Chassis", "chassis_name"))) == gateways, run.text
