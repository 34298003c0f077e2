# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The logical ports of tunnels, and the hosts that attach them."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.features.external_ports import external_ports

pytestmark = pytest.mark.once


def test_the_hosts_attach_the_ports_that_the_network_creates(site):
    site.apply(
        {
            "networks": [
                {
                    "name": "net1",
                    "ipv6_address": "none",
                    "bridge_external_interfaces": [{"chassis": "id2", "name": "eth2"}],
                    "config": {
                        "tunnel.a.protocol": "vxlan",
                        "tunnel.b.protocol": "gre",
                        "tunnel.b.local": "198.18.0.1",
                        "tunnel.b.remote": "198.18.0.2,198.18.0.3",
                    },
                }
            ]
        }
    )
    info = site.info()
    found = external_ports(info["document"]["networks"], info, {"h1": "id1", "h2": "id2"}, ["h1", "h2"])
    assert found["ports"].keys() == {row["name"] for row in site.rows()["Logical_Switch_Port"].values() if "unknown" in row["addresses"]}
    assert {host: (len(its["interfaces"]), [each["if_local"] for each in its["tunnels"]]) for host, its in found["hosts"].items()} == {
        "h1": (0, [False, True, True]),
        "h2": (1, [True, True]),
    }


@pytest.mark.parametrize(("bound", "host"), [("id2", "h2"), (None, "h1"), ("id3", "h1")])
def test_a_tunnel_without_a_host_stays_on_its_gateway(bound, host):
    found = external_ports(
        [{"name": "net1", "tunnels": [{"name": "a", "protocol": "vxlan"}]}],
        {"tunnel_ports": {"overlay-net1-tunnel-a": bound}},
        {"h1": "id1", "h2": "id2", "h3": "id3"},
        ["h1", "h2"],
    )
    assert [name for name, its in found["hosts"].items() if its["tunnels"]] == [host]


def test_a_missing_port_is_drift_unless_an_earlier_release_wrote_the_network(site, database):
    site.apply({"networks": [{"name": "net1", "ipv6_address": "none", "tunnels": [{"name": "a", "protocol": "vxlan"}]}]})
    database.nbctl("lsp-del", "overlay-net1-tunnel-a")
    assert site.info()["drift"]
    database.nbctl("set", "Logical_Switch", "overlay-net1-ls-int", "external_ids:overlay_format=4")
    info = site.info()
    assert info["format_updates"] and not info["drift"]


def test_a_vxlan_option_on_a_gre_tunnel_causes_a_warning(site):
    tunnel = {"name": "a", "protocol": "gre", "local": "198.18.0.1", "remote": ["198.18.0.2"], "id": 7}
    (warning,) = site.apply({"networks": [{"name": "net1", "ipv6_address": "auto", "tunnels": [tunnel]}]})["warnings"]
    assert "networks[0].tunnels[0].id" in warning
