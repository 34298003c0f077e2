# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tasks survive a change of the RAFT leader under TLS. Each member's certificate names only its own address."""

from __future__ import annotations

import signal
import time
import uuid
from contextlib import ExitStack, closing

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.connect import Connection
from ansible_collections.overlay.ovn.plugins.module_utils.errors import OutcomeUnknown
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import replica
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb.session import Session
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb.transport import Transport

from ...support.cloud import UPLINK
from ...support.cluster import Cluster
from ...support.gateways import NETWORK
from ...support.ports import free_port
from ..health.conftest import run
from ..membership.conftest import Cluster as Chassis
from .test_tls import Authority

pytestmark = pytest.mark.integration
DATABASES = {"nb": "OVN_Northbound", "sb": "OVN_Southbound"}
PORT = "cr-overlay-web-lr-lrp-ext"
each_event = pytest.mark.parametrize("event", ["transfer", *(pytest.param(each, marks=pytest.mark.long) for each in ("crash", "freeze"))])
each_database = pytest.mark.parametrize("database", DATABASES)


class Site:
    def __init__(self, folder, root, stack):
        authority = Authority(folder, "ca")
        certificate, key = authority.sign("client", "DNS:client")
        self.options = {"ca_cert": str(authority.cert), "certificate": str(certificate), "private_key": str(key), "timeout": 10}
        self.clusters, self.changes = {}, 0
        for subnet, (name, database) in enumerate(DATABASES.items()):
            ports = {f"127.0.{subnet}.{number}": free_port() for number in (1, 2, 3)}
            servers = []
            for address, port in ports.items():
                certificate, key = authority.sign(address, f"IP:{address}")
                servers.append((f"--remote=pssl:{port}:{address}", "-p", key, "-c", certificate, "-C", authority.cert))
            (folder / name).mkdir()
            self.clusters[name] = Cluster(folder / name, root, database, servers)
            stack.callback(self.clusters[name].stop)
            self.options[f"{name}_connection"] = [f"ssl:{address}:{port}" for address, port in ports.items()]
        self.clusters["nb"].session().commit([op.insert("NB_Global", str(uuid.uuid4()), {})])
        self.chassis = Chassis(*self.clusters.values())
        self.chassis.register("host1", "host2")

    def run(self, module, **options):
        return run(module, **self.options, **options)

    def create_network(self, **options):
        return self.run("networks", uplinks=[UPLINK], networks=[{**NETWORK, "chassis": ["host1", "host2"]}], wait="none", **options)

    def change_leader(self, database, event):
        cluster = self.clusters[database]
        leader = cluster.wait()
        if event == "transfer":
            leader.control("cluster/failure-test", "transfer-leadership")
            while cluster.wait() is leader:
                leader.control("cluster/failure-test", "transfer-leadership")
        else:
            leader.process.send_signal(signal.SIGKILL if event == "crash" else signal.SIGSTOP)
        self.changes += 1


@pytest.fixture
def site(short_path, schema_root):
    with ExitStack() as stack:
        yield Site(short_path, schema_root, stack)


def before_request(monkeypatch, site, database, event, operation):
    """Change the leader after the task has connected, just before it first sends such an operation."""
    send = Transport.send

    def sending(transport, method, params, deadline):
        params = list(params)
        if not site.changes and params[0] == DATABASES[database] and any(each["op"] == operation for each in params[1:]):
            site.change_leader(database, event)
        return send(transport, method, params, deadline)

    monkeypatch.setattr(Transport, "send", sending)


def during_wait(monkeypatch, site, database, event, finish):
    """Change the leader when the task starts to wait, and end the wait only after it has connected to another server."""
    create = replica.replica

    def creating(*arguments):
        created = create(*arguments)
        if site.changes:
            finish()
        else:
            site.change_leader(database, event)
        return created

    monkeypatch.setattr(replica, "replica", creating)


@each_event
@each_database
def test_reading(site, monkeypatch, database, event):
    site.create_network()
    expected = site.run("chassis_membership_info")
    before_request(monkeypatch, site, database, event, "select")
    found = site.run("chassis_membership_info")
    assert site.changes and {key: found[key] for key in expected} == expected


@each_event
def test_writing_northbound(site, monkeypatch, event):
    before_request(monkeypatch, site, "nb", event, "insert")
    assert site.create_network()["changed"] and site.changes
    assert not site.create_network()["changed"]


@each_event
def test_writing_southbound(site, monkeypatch, event):
    before_request(monkeypatch, site, "sb", event, "delete")
    assert site.run("chassis_removal", name="host1", settle=0)["changed"] and site.changes
    assert [each["name"] for each in site.run("chassis_membership_info")["chassis"]] == ["host2"]


@each_event
def test_waiting_northbound(site, monkeypatch, event):
    during_wait(monkeypatch, site, "nb", event, lambda: site.clusters["nb"].session().commit([op.update("NB_Global", [], {"sb_cfg": 1})]))
    assert site.run("logical_switch", name="sw0", wait="sb")["changed"] and site.changes


@each_event
def test_waiting_southbound(site, monkeypatch, event):
    site.create_network()
    site.chassis.bind(PORT, "host1")
    during_wait(monkeypatch, site, "sb", event, lambda: site.chassis.bind(PORT, "host2"))
    assert site.run("chassis_membership", name="host1", state="evacuated", wait=True)["gateways"][0]["chassis"] == "host2"


def test_replicas_of_two_databases_verify_their_own_servers(site):
    connection = Connection.of(site.options)
    with (
        closing(replica.replica(connection.northbound(), {"NB_Global": ["name"]})) as north,
        closing(replica.replica(connection.southbound(), {"Chassis": ["name"]})) as south,
    ):
        assert all(replica.await_change(each, time.monotonic() + 30) for each in (north, south))


def lose_next_reply(monkeypatch):
    commit = Session.commit

    def committing(session, *arguments, **options):
        monkeypatch.setattr(Session, "commit", commit)
        commit(session, *arguments, **options)
        session.close()
        raise OutcomeUnknown("lost leadership")

    monkeypatch.setattr(Session, "commit", committing)


def test_a_change_without_a_reply_can_be_rolled_back(site, monkeypatch, tmp_path):
    lose_next_reply(monkeypatch)
    assert site.create_network(backup=True, backup_dir=str(tmp_path))["changed"]
    site.run("networks", rollback="last", backup_dir=str(tmp_path), wait="none")
    assert not site.chassis.members()


def test_a_removal_without_a_reply_still_follows_its_gateways(site, monkeypatch):
    site.create_network()
    lose_next_reply(monkeypatch)
    assert [each["port"] for each in site.run("chassis_membership", name="host1", state="absent")["gateways"]] == [PORT]
