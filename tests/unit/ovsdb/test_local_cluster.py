# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A task without connection options on a central host whose servers are RAFT followers."""

from __future__ import annotations

from contextlib import ExitStack
from dataclasses import replace

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.connect import Connection, current_endpoints
from ansible_collections.overlay.ovn.plugins.module_utils.errors import Unreachable
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import local_cluster
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb.endpoint import Tls
from ansible_collections.overlay.ovn.plugins.module_utils.reach.database_copies import DatabaseCopies

from ..health.conftest import run
from .test_leader_change import DATABASES, Site

pytestmark = [pytest.mark.integration, pytest.mark.once]


@pytest.fixture
def site(short_path, schema_root, monkeypatch):
    """Return a site with the files that the central role installs."""
    with ExitStack() as stack:
        site = Site(short_path, schema_root, stack)
        site.northd_file, site.certificates = short_path / "northd.conf", short_path / "current"
        site.northd_file.write_text(" ".join(f"--ovn{name}-db={','.join(site.options[f'{name}_connection'])}" for name in DATABASES))
        site.certificates.mkdir()
        for file, option in (("authority.pem", "ca_cert"), ("cert.pem", "certificate"), ("key.pem", "private_key")):
            (site.certificates / file).symlink_to(site.options[option])
        monkeypatch.setattr(local_cluster, "NORTHD_FILE", str(site.northd_file))
        monkeypatch.setattr(local_cluster, "CERTIFICATES", str(site.certificates))
        yield site


def local_connection(site, monkeypatch, position):
    """Return the default connection of a host that has the first follower (0) or the leader (-1) of each database."""
    endpoints = {name: cluster.followers_and_leader()[position].endpoint for name, cluster in site.clusters.items()}
    monkeypatch.setattr(local_cluster, "SOCKETS", {DATABASES[name]: each.removeprefix("unix:") for name, each in endpoints.items()})
    return Connection(nb=(endpoints["nb"],), sb=(endpoints["sb"],), timeout=10)


def test_only_a_writer_on_a_follower_leaves_the_socket(site, monkeypatch):
    def schemes(connection):
        return {current_endpoints(session)[0].scheme for session in (connection.northbound(), connection.southbound())}

    assert schemes(local_connection(site, monkeypatch, -1)) == {"unix"}
    follower = local_connection(site, monkeypatch, 0)
    assert schemes(replace(follower, reader=lambda _session: None)) == {"unix"}
    assert schemes(follower) == {"ssl"}
    assert run("logical_switch", name="lab", nb_connection=list(follower.nb))["changed"]
    assert run("sb_connection", target="punix:/nonexistent/socket", sb_connection=list(follower.sb))["changed"]
    assert not site.run("logical_switch", name="lab")["changed"]
    with DatabaseCopies(current_endpoints(follower.northbound()), current_endpoints(follower.southbound()), follower.program_tls) as copies:
        assert not run("logical_switch", name="lab", nb_connection=[copies.endpoint])["changed"]


def test_other_clusters_get_the_options_to_set(site, monkeypatch, cluster):
    def assert_unreachable(connection):
        with pytest.raises(Unreachable) as raised:
            current_endpoints(replace(connection, timeout=1).northbound())
        return str(raised.value)

    follower = local_connection(site, monkeypatch, 0)
    other = site.clusters["nb"].followers_and_leader()[1].endpoint
    assert "certificate" in assert_unreachable(replace(follower, nb=(other,)))
    assert "/nonexistent" in assert_unreachable(replace(follower, tls=Tls("/nonexistent")))
    # The file lists a cluster that the local server does not belong to.
    foreign = cluster.followers_and_leader()[0].endpoint
    monkeypatch.setitem(local_cluster.SOCKETS, DATABASES["nb"], foreign.removeprefix("unix:"))
    assert "cid:" in assert_unreachable(replace(follower, nb=(foreign,)))
    follower = local_connection(site, monkeypatch, 0)
    for missing in (site.certificates / "key.pem", site.northd_file):
        missing.unlink()
        assert all(option in assert_unreachable(follower) for option in ("nb_connection", "private_key"))
